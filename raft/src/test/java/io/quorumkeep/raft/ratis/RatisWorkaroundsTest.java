// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.ReplicatedStateMachine.Role;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.ratis.transport.EagerCommitAppender;
import io.quorumkeep.raft.testing.TestCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the workarounds in raft/README.md that no other test depends on. */
@Tag("slow")
class RatisWorkaroundsTest {
  @TempDir Path directory;

  @Test
  void givenFollowerThatIsDown_whenTheLeaderIsIdle_thenItsAppenderDoesNotSpin() {
    try (TestCluster cluster = new TestCluster(directory, 3, LogLimits.DEFAULT)) {
      // Heartbeats must be less frequent than retries, or the retry delay hides the spin.
      cluster.electSlowly();
      cluster.startAll();
      String follower = cluster.aFollower();
      cluster.awaitApplied(follower, cluster.propose("before"));
      cluster.stop(follower);
      String appender = RaftGroupId.valueOf(cluster.clusterId()) + "->" + follower;
      AtomicLong previous = new AtomicLong(cpuNanos(appender));

      Awaitility.await()
          .pollInterval(Duration.ofSeconds(2))
          .untilAsserted(() -> {
            long now = cpuNanos(appender);
            Duration used = Duration.ofNanos(now - previous.getAndSet(now));
            assertThat(used).isPositive().isLessThan(Duration.ofMillis(50));
          });
    }
  }

  @Test
  void givenNodeThatDoesNotLead_whenALateCallbackSaysItDoes_thenItStaysAFollower() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      RatisNode node = (RatisNode) cluster.start("n2");

      node.division().getStateMachine().leaderEvent().notifyLeaderReady();

      assertThat(cluster.stateMachine("n2").roles()).containsOnly(Role.FOLLOWER);
    }
  }

  /** Ratis 3.3.1 refuses this, unless its new file {@code raft-meta.bootstrap} is deleted first. */
  @Test
  void givenFounderWithoutALeader_whenItsFirstMembersAreCorrected_thenItStartsWithThose() {
    try (TestCluster cluster = TestCluster.growing(directory, 2, 3)) {
      cluster.start("n1");
      cluster.stop("n1");
      cluster.listAllAsInitial();

      RatisNode node = (RatisNode) cluster.start("n1");

      assertThat(node.division().getRaftConf().getCurrentPeers()).hasSize(3);
    }
  }

  /** The cases without the workaround fail once Ratis no longer needs it. */
  @ParameterizedTest
  @CsvSource({"0, true, -1", "2, true, 1", "0, false, 0", "2, false, 2"})
  void givenEntryOfADeposedLeader_whenTheNextNamesNoPreviousEntry_thenItIsNotCommitted(
      int shared, boolean withWorkaround, long committed) throws IOException {
    try (TestCluster cluster = new TestCluster(directory, 3, LogLimits.DEFAULT)) {
      RaftServer.Division follower = ((RatisNode) cluster.start("n1")).division();
      RaftServer server = follower.getRaftServer();
      server.appendEntries(append(follower, "n2", 1, shared + 1).setLeaderCommit(-1).build());
      AppendEntriesRequestProto next = append(follower, "n3", 2, shared).setLeaderCommit(9).build();

      server.appendEntries(withWorkaround ? EagerCommitAppender.withSafeCommit(next) : next);

      assertThat(follower.getRaftLog().getLastCommittedIndex()).isEqualTo(committed);
    }
  }

  /** The first entries of a log, all of term 1. */
  private static AppendEntriesRequestProto.Builder append(
      RaftServer.Division follower, String leader, long term, int entries) {
    AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder();
    request
        .setLeaderTerm(term)
        .getServerRequestBuilder()
        .setRequestorId(RaftPeerId.valueOf(leader).toByteString())
        .setReplyId(follower.getId().toByteString())
        .getRaftGroupIdBuilder()
        .setId(follower.getMemberId().getGroupId().toByteString());
    for (int index = 0; index < entries; index++) {
      request
          .addEntriesBuilder()
          .setTerm(1)
          .setIndex(index)
          .getMetadataEntryBuilder()
          .setCommitIndex(-1);
    }
    return request;
  }

  /**
   * {@link LeaderStepDown} matches two of these in exception messages. Review it if they change.
   */
  @Test
  void givenRatis_whenItsTransferResultsAreListed_thenAllAreKnown() throws ClassNotFoundException {
    Class<?> type = Class.forName("org.apache.ratis.server.impl.TransferLeadership$Result$Type");

    assertThat(Arrays.stream(type.getEnumConstants()).map(Object::toString))
        .containsExactlyInAnyOrder(
            "SUCCESS",
            "DIFFERENT_LEADER",
            "NULL_FOLLOWER",
            "NULL_LOG_APPENDER",
            "NOT_UP_TO_DATE",
            "TIMED_OUT",
            "FAILED_TO_START",
            "COMPLETED_EXCEPTIONALLY");
  }

  private static long cpuNanos(String threadName) {
    var threads = ManagementFactory.getThreadMXBean();
    return Arrays.stream(threads.dumpAllThreads(false, false, 0))
        .filter(thread -> thread.getThreadName().contains(threadName))
        .mapToLong(thread -> threads.getThreadCpuTime(thread.getThreadId()))
        .sum();
  }
}
