// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.RetrievalLoad;
import io.quorumkeep.raft.HaltPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Alone
class DiskFullIT {
  private static final String KEY = "namespaces/full-disk/keys/card";

  /** Below what the log has grown to when writes begin to fail, above what a node prints. */
  private static final int ROOM_BYTES = 64 << 10;

  private static final int RECORD_BYTES = 100;

  @Test
  void givenLoad_whenNodesCannotWrite_thenEachStopsAtOnceAndNothingAcknowledgedIsLost(
      @TempDir Path directory) {
    try (LocalCluster cluster = ReusedJvms.cluster(directory, ClusterOptions.threeNodes()).start();
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN)) {
      QuorumkeepClient patient = admin.withDeadline(ChaosInvariants.TIMEOUT);
      patient.admin().createKey(CommonRequests.createKey(KEY));
      List<RetrievalLoad.Release> releases;
      try (RetrievalLoad traffic =
          RetrievalLoad.start(List.of(patient, patient, patient, patient), List.of(KEY))) {
        await()
            .atMost(ChaosInvariants.TIMEOUT)
            .until(() -> traffic.released() > 2 * ROOM_BYTES / RECORD_BYTES);

        stopsWithoutRoom(cluster, follower(cluster), traffic);
        stopsWithoutRoom(cluster, cluster.leader(), traffic);

        traffic.stop();
        releases = traffic.releases();
      }
      ChaosInvariants.everyReleaseIsRecorded(releases, ChaosInvariants.verifiedTrail(patient));
      ChaosInvariants.replicasAreEqual(cluster);
    }
  }

  private static void stopsWithoutRoom(
      LocalCluster cluster, NodeProcess node, RetrievalLoad traffic) {
    node.failWritesBeyond(ROOM_BYTES);
    long failing = System.nanoTime();
    int status = node.awaitExit(ChaosInvariants.TIMEOUT);
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - failing);

    System.err.printf(
        Locale.ROOT, "%s stopped %d ms after its writes began to fail%n", node.name(), millis);
    assertThat(status).as(node.lastOutput()).isEqualTo(HaltPolicy.EXIT_STATUS);
    assertThat(Duration.ofMillis(millis)).isLessThan(Duration.ofSeconds(1));
    traffic.awaitMore(100);
    node.start();
    traffic.throttleDuring(() -> LocalCluster.awaitReady(node));
    traffic.awaitMore(100);
    assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
  }

  private static NodeProcess follower(LocalCluster cluster) {
    NodeProcess leader = cluster.leader();
    return cluster.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
  }
}
