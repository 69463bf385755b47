// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.v1.CertificateExpiry;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.NodeHealth;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollbackIT {
  private static final String KEY = "namespaces/pay/keys/card";

  @TempDir Path directory;

  @Test
  void givenWitness_whenAllDisksAreFromYesterday_thenNobodyIsServedUntilANewClusterIsRecovered()
      throws Exception {
    try (LocalWitness witness = new LocalWitness(directory);
        LocalCluster cluster =
            ReusedJvms.cluster(directory.resolve("cluster"), ClusterOptions.threeNodes())) {
      for (NodeProcess node : cluster.nodes()) {
        witness.configure(node);
      }
      cluster.start();
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
        client.admin().createKey(CommonRequests.createKey(KEY));
        var unused = witness.cosign(client);
      }
      List<Path> yesterday = copyDisks(cluster);
      Checkpoint witnessed;
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
        client.admin().suspendKey(SuspendKeyRequest.newBuilder().setName(KEY).build());
        witnessed = witness.cosign(client);
        assertReportsHealth(client);
      }
      Path file = cluster.node("node-1").data().resolve("checkpoints");
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .until(() -> Files.exists(file) && Files.readString(file).contains(witnessed.text()));

      rolledBack(cluster, yesterday);

      for (NodeProcess node : cluster.nodes()) {
        await()
            .atMost(ChaosInvariants.TIMEOUT)
            .until(node::readiness, text -> text.contains("rolled back"));
        assertThat(node.readiness())
            .containsPattern("records \\d+ to " + witnessed.sequence() + " are missing");
        assertThat(node.isReady()).isFalse();
        await()
            .atMost(ChaosInvariants.TIMEOUT)
            .untilAsserted(() -> assertRefuses(cluster, node, "CLUSTER_SET_BACK"));
      }
      assertThat(CommandRun.ofClient(cluster, "cluster", "status").output())
          .contains("are missing");
      assertRecoversOnHold(cluster, witness, witnessed);
      assertEmptyDisksFormNoCluster(cluster, witnessed);
    }
  }

  private static void assertReportsHealth(QuorumkeepClient client) {
    NodeHealth health =
        client
            .admin()
            .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
            .getNodeHealth();
    assertThat(health.getWitnesses()).isOne();
    assertThat(health.getCertificatesList())
        .allMatch(each -> each.getExpireTime().getSeconds() > Instant.now().getEpochSecond())
        .map(CertificateExpiry::getUse)
        .contains("client", "client-ca", "peer", "peer-ca");
  }

  private static void assertEmptyDisksFormNoCluster(LocalCluster cluster, Checkpoint old) {
    cluster.nodes().forEach(NodeProcess::loseDisk);
    cluster.nodes().forEach(NodeProcess::start);

    String id = old.origin().substring(Checkpoint.originOf("").length());
    for (NodeProcess node : cluster.nodes()) {
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .until(node::readiness, text -> text.contains("holds a checkpoint of cluster " + id));
      assertThat(node.isReady()).isFalse();
    }
  }

  /** As a snapshot of the disks would be, while the nodes stand still. */
  private List<Path> copyDisks(LocalCluster cluster) throws IOException {
    List<Path> copies = new ArrayList<>();
    cluster.nodes().forEach(NodeProcess::pause);
    for (NodeProcess node : cluster.nodes()) {
      Path copy = directory.resolve("yesterday-" + node.name());
      try (Stream<Path> files = Files.walk(node.data())) {
        for (Path each : files.toList()) {
          Files.copy(
              each, copy.resolve(node.data().relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
      copies.add(copy);
    }
    cluster.nodes().forEach(NodeProcess::resume);
    return copies;
  }

  private static void rolledBack(LocalCluster cluster, List<Path> disks) throws IOException {
    cluster.stop();
    for (int i = 0; i < disks.size(); i++) {
      cluster.nodes().get(i).loseDisk();
      Files.move(disks.get(i), cluster.nodes().get(i).data());
    }
    cluster.nodes().forEach(NodeProcess::start);
  }

  private static void assertRefuses(LocalCluster cluster, NodeProcess node, String reason) {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, node.clientAddress())) {
      assertThatThrownBy(() -> client.retrieve(KEY).close())
          .isInstanceOfSatisfying(
              QuorumkeepException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }
  }

  private static void assertRecoversOnHold(
      LocalCluster cluster, LocalWitness witness, Checkpoint old) throws IOException {
    Crash.ofAll(cluster);
    NodeProcess recovered = cluster.successor("recovered");
    witness.configure(recovered);
    String from = cluster.node("node-1").data().toString();
    CommandRun recover =
        CommandRun.ofServer(
            "recover", "--config", recovered.config().toString(), "--from", from, "--yes");
    assertThat(recover.exitCode()).as(recover.output()).isZero();
    recovered.start();
    LocalCluster.awaitReady(recovered);

    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .untilAsserted(() -> assertRefuses(cluster, recovered, "LOSS_NOT_ACCEPTED"));
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, recovered.clientAddress())) {
      Checkpoint next = witness.cosign(client.withDeadline(ChaosInvariants.TIMEOUT));
      assertThat(next.origin()).isNotEqualTo(old.origin());
      assertThat(next.firstSequence()).as("the tree goes on").isEqualTo(old.firstSequence());
    }
    recovered.stop();
  }
}
