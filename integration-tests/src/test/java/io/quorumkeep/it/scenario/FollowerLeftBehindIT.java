// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.RetrievalLoad;
import io.quorumkeep.raft.testing.TestCluster;
import io.quorumkeep.v1.CreateKeyRequest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower misses entries that the leader no longer has, so only a snapshot helps. */
class FollowerLeftBehindIT {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final int SNAPSHOT_EVERY = 100;
  private static final int CALLERS_OF_FOLLOWER = 4;
  private static final int LARGE_KEYS_AT_ONCE = 8;
  private static final AtomicInteger LARGE_KEYS = new AtomicInteger();
  private static final Pattern LOG_FILE = Pattern.compile("log_(?:inprogress_)?(\\d+)");

  /** Not shared, because a leader that has just sent a snapshot keeps much more of its log. */
  private LocalCluster cluster;

  @BeforeEach
  void start(@TempDir Path directory) {
    ClusterOptions options =
        ClusterOptions.threeNodes()
            .withEnvironment("QUORUMKEEP_RAFT_SNAPSHOT_THRESHOLD", Integer.toString(SNAPSHOT_EVERY))
            .withEnvironment("QUORUMKEEP_RAFT_SEGMENT_SIZE_BYTES", "1048576");
    cluster = ReusedJvms.cluster(directory, options).start();
    try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      admin.admin().createKey(CommonRequests.createKey(KEY));
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenFollowerWhoseEntriesArePurged_whenItReturns_thenASnapshotBringsItUpToDate() {
    try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      NodeProcess leader = cluster.leader();
      NodeProcess follower = followerOf(leader);
      follower.kill();
      leaveBehind(leader, follower);

      follower.start();

      awaitSnapshot(follower);
      LocalCluster.awaitReady(follower);
      try (QuorumkeepClient one = cluster.client(LocalCluster.ADMIN, follower.clientAddress());
          RetrievedKey key = one.withDeadline(ChaosInvariants.TIMEOUT).retrieve(KEY)) {
        assertThat(key.version()).isEqualTo(1);
      }
      ChaosInvariants.replicasAreEqual(cluster);
      assertThat(ChaosInvariants.verifiedTrail(admin)).isNotEmpty();
    }
  }

  /** The log may have taken their requests, but the follower never applies those entries. */
  @Test
  void givenRequestsUnderWayAtAPausedFollower_whenASnapshotOvertakesThem_thenEachIsAnswered() {
    try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      NodeProcess leader = cluster.leader();
      NodeProcess follower = followerOf(leader);
      try (QuorumkeepClient one = cluster.client(LocalCluster.ADMIN, follower.clientAddress());
          RetrievalLoad traffic =
              RetrievalLoad.start(
                  Collections.nCopies(
                      CALLERS_OF_FOLLOWER, one.withDeadline(ChaosInvariants.TIMEOUT)),
                  List.of(KEY))) {
        traffic.awaitMore(SNAPSHOT_EVERY);
        follower.pause();
        leaveBehind(leader, follower);

        follower.resume();

        awaitSnapshot(follower);
        traffic.awaitMore(SNAPSHOT_EVERY);
        traffic.stop();
        assertThat(traffic.refusals()).isEmpty();
        ChaosInvariants.everyReleaseIsRecorded(
            traffic.releases(), ChaosInvariants.verifiedTrail(admin));
      }
      ChaosInvariants.replicasAreEqual(cluster);
    }
  }

  private NodeProcess followerOf(NodeProcess leader) {
    return cluster.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
  }

  /** Fills the log until both others have dropped the file that the leader writes now. */
  private void leaveBehind(NodeProcess leader, NodeProcess follower) {
    long open = logFiles(leader).getMax();
    // A client of all nodes would wait half of its deadline for the one that is paused.
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, leader.clientAddress())) {
      QuorumkeepAdmin admin = client.withDeadline(ChaosInvariants.TIMEOUT).admin();
      await()
          .atMost(ChaosInvariants.TIMEOUT.multipliedBy(2))
          .pollInterval(Duration.ofMillis(1))
          .until(() -> {
            TestCluster.atOnce(
                Collections.nCopies(LARGE_KEYS_AT_ONCE, admin),
                FollowerLeftBehindIT::createLargeKey);
            return cluster.nodes().stream()
                .allMatch(node -> node == follower || logFiles(node).getMin() > open);
          });
    }
  }

  /** Its request has about 12 KiB. */
  static void createLargeKey(QuorumkeepAdmin admin) {
    CreateKeyRequest.Builder key = CommonRequests.newKey(KEY + "-" + LARGE_KEYS.incrementAndGet());
    IntStream.range(0, 32).forEach(label -> key.putLabels("l" + label, "\u20ac".repeat(128)));
    admin.createKey(key.build());
  }

  /** The entries with which the files of its log begin. */
  static LongSummaryStatistics logFiles(NodeProcess node) {
    return Stream.of(node.data().resolve("raft/log").toFile().listFiles(File::isDirectory))
        .flatMap(group -> Stream.ofNullable(new File(group, "current").list()).flatMap(Stream::of))
        .map(LOG_FILE::matcher)
        .filter(Matcher::lookingAt)
        .mapToLong(name -> Long.parseLong(name.group(1)))
        .summaryStatistics();
  }

  private void awaitSnapshot(NodeProcess follower) {
    String sent = follower.name() + " was sent the snapshot";
    await().atMost(ChaosInvariants.TIMEOUT).until(() -> said().contains(sent));
  }

  private String said() throws IOException {
    StringBuilder all = new StringBuilder();
    for (NodeProcess node : cluster.nodes()) {
      all.append(Files.readString(node.output()));
    }
    return all.toString();
  }
}
