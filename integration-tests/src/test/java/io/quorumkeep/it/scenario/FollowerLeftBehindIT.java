// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.it.chaos.Checks;
import io.quorumkeep.it.chaos.Traffic;
import io.quorumkeep.it.cluster.ClusterOptions;
import io.quorumkeep.it.cluster.LocalCluster;
import io.quorumkeep.it.cluster.NodeProcess;
import io.quorumkeep.it.cluster.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowerLeftBehindIT {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final int SNAPSHOT_EVERY = 100;

  private static final int CALLERS_OF_FOLLOWER = 4;

  @Test
  void givenFollowerWhoseEntriesArePurged_whenItReturns_thenASnapshotBringsItUpToDate(
      @TempDir Path directory) {
    try (LocalCluster cluster = start(directory);
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, Checks.PATIENCE)) {
      admin.admin().createKey(Requests.createKey(KEY));
      NodeProcess leader = cluster.leader();
      NodeProcess follower = followerOf(cluster, leader);
      follower.kill();
      leaveBehind(cluster, leader);

      follower.start();
      LocalCluster.awaitReady(follower);

      try (QuorumkeepClient one = cluster.client(LocalCluster.ADMIN, follower.clientAddress());
          RetrievedKey key = one.withDeadline(Checks.PATIENCE).retrieve(KEY)) {
        assertThat(key.version()).isEqualTo(1);
      }
      Checks.replicasAreEqual(cluster);
      assertThat(Checks.verifiedTrail(admin)).isNotEmpty();
    }
  }

  /** The log may have taken their requests, but the follower never applies those entries. */
  @Test
  void givenRequestsUnderWayAtAPausedFollower_whenASnapshotOvertakesThem_thenEachIsAnswered(
      @TempDir Path directory) {
    try (LocalCluster cluster = start(directory);
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, Checks.PATIENCE)) {
      admin.admin().createKey(Requests.createKey(KEY));
      NodeProcess leader = cluster.leader();
      NodeProcess follower = followerOf(cluster, leader);
      try (QuorumkeepClient one = cluster.client(LocalCluster.ADMIN, follower.clientAddress());
          Traffic traffic =
              Traffic.start(
                  Collections.nCopies(CALLERS_OF_FOLLOWER, one.withDeadline(Checks.PATIENCE)),
                  List.of(KEY))) {
        awaitReleases(traffic, SNAPSHOT_EVERY);
        follower.pause();
        leaveBehind(cluster, leader);

        follower.resume();

        awaitReleases(traffic, SNAPSHOT_EVERY);
        traffic.stop();
        assertThat(traffic.refusals()).isEmpty();
        Checks.everyReleaseIsRecorded(traffic.releases(), Checks.verifiedTrail(admin));
      }
      Checks.replicasAreEqual(cluster);
    }
  }

  private static LocalCluster start(Path directory) {
    ClusterOptions options =
        ClusterOptions.threeNodes()
            .withEnvironment("QUORUMKEEP_RAFT_SNAPSHOT_THRESHOLD", Integer.toString(SNAPSHOT_EVERY))
            .withEnvironment("QUORUMKEEP_RAFT_SEGMENT_SIZE_BYTES", "1048576");
    return LocalCluster.create(directory, options).start();
  }

  private static NodeProcess followerOf(LocalCluster cluster, NodeProcess leader) {
    return cluster.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
  }

  /** Works until the others no longer have the entries that the follower lacks. */
  private static void leaveBehind(LocalCluster cluster, NodeProcess leader) {
    // A client of all nodes would wait half of its deadline for the one that is paused.
    try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, leader.clientAddress());
        Traffic traffic = Traffic.start(List.of(admin, admin), List.of(KEY))) {
      await()
          .atMost(Checks.PATIENCE)
          .until(() -> traffic.released() > 4 * SNAPSHOT_EVERY && hasSnapshot(leader));
    }
  }

  /** Waits for so many more. */
  private static void awaitReleases(Traffic traffic, int more) {
    int before = traffic.released();
    await().atMost(Checks.PATIENCE).until(() -> traffic.released() >= before + more);
  }

  private static boolean hasSnapshot(NodeProcess node) {
    try (Stream<Path> files = Files.walk(node.data().resolve("raft"))) {
      return files.anyMatch(file -> file.getFileName().toString().endsWith(".sst"));
    } catch (IOException | java.io.UncheckedIOException e) {
      // A snapshot that is just replaced: the next look tells.
      return false;
    }
  }
}
