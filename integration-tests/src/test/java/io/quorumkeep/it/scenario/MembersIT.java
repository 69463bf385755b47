// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievalResult;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.KeyCreationLoad;
import io.quorumkeep.it.chaos.MembershipDriver;
import io.quorumkeep.it.chaos.RetrievalLoad;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members of a cluster change while clients are at work. */
class MembersIT {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final int MORE_NODES = 5;
  private static final List<String> CHECKS = List.of("preferred", "preferred-batch");

  /** With round robin, one of them would reach the leader. */
  private static final int BATCHES = 25;

  /** Long, because nodes that start need the CPUs. */
  private static final Duration REST = Duration.ofMillis(200);

  @Test
  void givenClientsAtWork_whenMembersComeAndGo_thenNoRequestFails(@TempDir Path directory) {
    ClusterOptions one = ClusterOptions.oneNode();
    try (LocalCluster cluster = ReusedJvms.cluster(directory, one).start();
        QuorumkeepClient admin = knowingAll(cluster, one)) {
      MembershipDriver drill = new MembershipDriver(cluster, admin.admin());
      admin.admin().createKey(CommonRequests.createKey(KEY));
      try (RetrievalLoad traffic =
              RetrievalLoad.trickle(List.of(admin, admin), List.of(KEY), REST);
          KeyCreationLoad creating = KeyCreationLoad.start(admin, REST)) {
        drill.add(cluster.node("node-2"), cluster.node("node-3"));
        drill.awaitVotes();
        awaitAvoided(cluster, drill.members(), List.of("preferred-batch"));
        drill.add(cluster.node("node-4"), cluster.node("node-5"));
        drill.awaitVotes();
        awaitAvoided(cluster, drill.members(), CHECKS);
        awaitBatchesAvoidTheLeader(cluster, admin);
        drill.remove(cluster.node("node-1"));
        drill.remove(cluster.leader());
        drill.awaitVotes();

        NodeProcess first = drill.members().get(0);
        drill.loseDisk(first);
        drill.move(first);
        drill.members().forEach(drill::restart);
        first.kill();
        drill.replace(first, cluster.node("node-6"));

        creating.stop();
        traffic.stop();
        assertThat(traffic.refusals()).isEmpty();
        ChaosInvariants.everyKeyIsThere(admin, creating.acknowledged());
        ChaosInvariants.everyReleaseIsRecorded(
            traffic.releases(), ChaosInvariants.verifiedTrail(admin));
        ChaosInvariants.replicasAreEqual(cluster);
      }
    }
  }

  /** A client that knows the addresses of the nodes to come, too. */
  private static QuorumkeepClient knowingAll(LocalCluster cluster, ClusterOptions options) {
    for (int i = 0; i < MORE_NODES; i++) {
      var unused = cluster.addNode(options);
    }
    return cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
  }

  /** The leader fails exactly these checks, and the others none, over HTTP and gRPC. */
  private static void awaitAvoided(
      LocalCluster cluster, List<NodeProcess> members, List<String> failing) {
    for (String check : CHECKS) {
      await(check)
          .atMost(ChaosInvariants.TIMEOUT)
          .untilAsserted(() -> {
            List<NodeProcess> avoided =
                failing.contains(check) ? List.of(cluster.leader()) : List.of();
            assertThat(members)
                .filteredOn(node -> node.get("/" + check) == null)
                .isEqualTo(avoided);
            assertThat(members)
                .filteredOn(node -> !passesOverGrpc(cluster, node, check))
                .isEqualTo(avoided);
          });
    }
  }

  private static void awaitBatchesAvoidTheLeader(LocalCluster cluster, QuorumkeepClient client) {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .untilAsserted(() -> {
          NodeProcess leader = cluster.leader();
          double before = batchesServedBy(leader);
          for (int i = 0; i < BATCHES; i++) {
            assertThat(client.retrieveAll(List.of(KEY, KEY)))
                .hasOnlyElementsOfType(RetrievalResult.Released.class);
          }
          assertThat(batchesServedBy(leader)).isEqualTo(before);
          assertThat(cluster.nodes()).anyMatch(node -> batchesServedBy(node) > 0);
        });
  }

  private static double batchesServedBy(NodeProcess node) {
    return node.metric("quorumkeep_requests_total{code=\"OK\",method=\"BatchRetrieveKeys\"");
  }

  private static boolean passesOverGrpc(LocalCluster cluster, NodeProcess node, String check) {
    ManagedChannel channel = connect(cluster, node);
    try {
      return HealthGrpc.newBlockingStub(channel)
              .withDeadlineAfter(1, TimeUnit.MINUTES)
              .check(HealthCheckRequest.newBuilder().setService(check).build())
              .getStatus()
          == ServingStatus.SERVING;
    } finally {
      channel.shutdownNow();
    }
  }

  private static ManagedChannel connect(LocalCluster cluster, NodeProcess node) {
    try {
      return Grpc.newChannelBuilder(
              node.clientAddress(),
              TlsChannelCredentials.newBuilder()
                  .keyManager(
                      cluster.clientCertificate(LocalCluster.ADMIN).toFile(),
                      cluster.clientKey(LocalCluster.ADMIN).toFile())
                  .trustManager(cluster.clientCa().toFile())
                  .build())
          .build();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
