// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.fault.FileDamage;
import io.quorumkeep.it.kafka.SharedBroker;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Node 2 is down while nodes 1 and 3 acknowledge a change. Then node 1 freezes, and node 2 starts
 * with an earlier copy of node 3. The copy is newer than all that node 2 remembers.
 */
@Tag("kafka")
@Order(Order.DEFAULT + 1) // It leaves the broker dead, so a later class would have to start it.
class StaleDirectoryIT {
  @RegisterExtension static final SharedBroker KAFKA = new SharedBroker();

  private static final String KEY = "namespaces/pay/keys/card";

  @TempDir Path directory;

  @Test
  void givenOldDirectory_whenItsVoteWouldDecide_thenNoAcknowledgedChangeIsDestroyed()
      throws Exception {
    VerifiedTopic topic = VerifiedTopic.create(KAFKA.broker(), KAFKA.newTopic());
    try (LocalCluster cluster =
        ReusedJvms.cluster(directory.resolve("cluster"), ClusterOptions.threeNodes())) {
      try (LocalWitness witness = new LocalWitness(directory)) {
        for (NodeProcess node : cluster.nodes()) {
          witness.configure(node, topic.setting());
        }
        cluster.start();
        assertTwoWaitForTheThird(cluster, witness, topic);
      }
      KAFKA.broker().kill();
      assertTheThirdKeepsWhatTwoCouldNotKnow(cluster);
    }
  }

  private void assertTwoWaitForTheThird(
      LocalCluster cluster, LocalWitness witness, VerifiedTopic topic) throws IOException {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      client.admin().createKey(CommonRequests.createKey(KEY));
      Path copy = stopNode2AndCopyNode3(cluster);
      client.admin().suspendKey(SuspendKeyRequest.newBuilder().setName(KEY).build());
      long sequence = witness.cosign(client).sequence();
      topic.awaitRecord(sequence);

      startWithoutNode1(cluster, copy);

      for (String name : List.of("node-2", "node-3")) {
        awaitReadiness(
            cluster.node(name),
            "no leader is known; this node lacks committed entries: the witness");
      }
      awaitReadiness(cluster.node("node-3"), topic.name() + " has seen a later audit record");
      cluster.node("node-1").resume();
      cluster.awaitReady();
      assertThatThrownBy(() -> client.retrieve(KEY).close())
          .isInstanceOfSatisfying(
              QuorumkeepException.class,
              e -> assertThat(e.reason()).isEqualTo("KEY_STATE_FORBIDS"));
    }
  }

  private void assertTheThirdKeepsWhatTwoCouldNotKnow(LocalCluster cluster) throws IOException {
    NodeProcess holder = cluster.node("node-1");
    Path copy = stopNode2AndCopyNode3(cluster);
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, holder.clientAddress())) {
      client
          .withDeadline(ChaosInvariants.TIMEOUT)
          .admin()
          .createKey(CommonRequests.createKey(KEY + "-new"));
    }
    startWithoutNode1(cluster, copy);
    awaitReadiness(cluster.node("node-2"), "[+]leader ok");

    holder.resume();

    awaitReadiness(holder, "It may have the only copy");
    assertThat(holder.isReady()).isFalse();
    assertThat(holder.data().resolve("quarantine")).doesNotExist();
  }

  private Path stopNode2AndCopyNode3(LocalCluster cluster) {
    Path copy = directory.resolve("yesterday");
    cluster.node("node-2").stop();
    // Node 3 may lag. Its copy must have an entry that node 2 has not seen.
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      client.admin().getKey(GetKeyRequest.newBuilder().setName(KEY).build());
    }
    NodeProcess node = cluster.node("node-3");
    node.pause();
    FileDamage.copy(node.data(), copy);
    node.resume();
    return copy;
  }

  private static void startWithoutNode1(LocalCluster cluster, Path copy) throws IOException {
    cluster.node("node-1").pause();
    NodeProcess stale = cluster.node("node-3");
    stale.kill();
    stale.loseDisk();
    Files.move(copy, stale.data());
    stale.start();
    cluster.node("node-2").start();
  }

  private static void awaitReadiness(NodeProcess node, String text) {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .untilAsserted(() -> assertThat(node.readiness()).as(node::lastOutput).contains(text));
  }
}
