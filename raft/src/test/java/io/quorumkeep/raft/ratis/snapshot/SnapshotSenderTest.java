// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.testing.TestCluster;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("measures the heap of this JVM")
@Tag("slow")
class SnapshotSenderTest {
  private static final int LARGE_BYTES = 64 << 20;

  @TempDir Path directory;

  @Test
  void givenLargeState_whenAMemberHasGotIt_thenTheLeaderHoldsNothingOfItInMemory() {
    try (TestCluster cluster = new TestCluster(directory, 3, TestCluster.snapshotEvery(20))) {
      cluster.startAll();
      String follower = cluster.aFollower();
      cluster.stop(follower);
      LogPosition last = snapshotOf(cluster, LARGE_BYTES);
      long before = usedHeapBytes();

      cluster.start(follower);
      cluster.awaitApplied(follower, last);

      assertThat(usedHeapBytes() - before).isLessThan(LARGE_BYTES / 2);
      assertThat(cluster.stateMachine(follower).restores()).isEqualTo(1);
      assertThat(cluster.node(follower).committed().scan(0, last.index(), (at, entry) -> true))
          .as("has the log before the snapshot")
          .isFalse();
    }
  }

  @Test
  void givenMemberThatGetsASnapshot_whenTheNetworkIsOutMeanwhile_thenItGetsAnother() {
    try (TestCluster cluster = new TestCluster(directory, 3, TestCluster.snapshotEvery(20))) {
      cluster.link("n1");
      cluster.startAll();
      cluster.propose("for all");
      cluster.stop("n1");
      snapshotOf(cluster, LARGE_BYTES / 4);
      cluster.start("n1");
      Path received = cluster.directory("n1").resolve("log/" + cluster.clusterId() + "/tmp");
      Awaitility.await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> Files.isDirectory(received));

      cluster.cut("n1");
      LogPosition missed = cluster.propose("missed");
      cluster.mend("n1");

      cluster.awaitApplied("n1", missed);
      assertThat(cluster.stateMachine("n1").restores()).isEqualTo(1);
    }
  }

  /** Proposes until the log is dropped, and makes the leader take a snapshot of so many bytes. */
  private static LogPosition snapshotOf(TestCluster cluster, int bytes) {
    for (int i = 0; i < 60; i++) {
      cluster.propose(i + "x".repeat(8000));
    }
    String leader = cluster.awaitLeader();
    cluster.stateMachine(leader).ballast(bytes);
    LogPosition last = cluster.propose("last");
    cluster.node(leader).snapshot(Duration.ofMinutes(1)).join();
    return last;
  }

  private static long usedHeapBytes() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }
}
