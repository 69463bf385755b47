// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static io.quorumkeep.raft.ratis.LoneFollower.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.RetainedHistory;
import io.quorumkeep.raft.snapshot.SnapshotDirectory;
import io.quorumkeep.raft.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Appends and snapshots that overlap a follower's log. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class FollowerLogTest {
  private final LoneFollower n3;

  FollowerLogTest(@TempDir Path directory) throws IOException {
    n3 = new LoneFollower(directory);
  }

  @AfterEach
  void close() {
    n3.close();
  }

  @Test
  void givenOverwriteOnAHangingDisk_whenItIsRepeated_thenNothingCountsBeforeTheWrite() {
    n3.append(2, at(1, 1), 1, "x").join();
    CompletableFuture<Void> disk = stallWithEntry(at(3, 3), at(2, 2));
    var first = appendWithoutReply(at(4, 2), at(1, 1));

    assertDiskIsSlow(n3.append(4, at(1, 1), 1, "x"));
    assertThat(n3.append(4, at(4, 2), 2, "").join().getFollowerCommit()).isEqualTo(1);
    assertThat(first).isNotDone();

    disk.complete(null);
    assertThat(n3.append(4, at(1, 1), 1, "x").join().getMatchIndex()).isEqualTo(2);
  }

  @Test
  void givenOverwrite_whenAnotherAppendIsQueuedBehindIt_thenItIsNotAcknowledgedBeforeTheWrite() {
    CompletableFuture<Void> earlier = stallWithEntry(at(2, 2), at(1, 1));

    assertFirstOfTwoAppendsWaitsForTheDisk(at(3, 2), at(1, 1), earlier);
  }

  @Test
  void givenOverwriteByASnapshot_whenTwoAppendsFollow_thenNoneIsAcknowledgedBeforeTheWrite()
      throws IOException {
    n3.append(1, at(1, 1), 1, "x x x x").join();
    CompletableFuture<Void> earlier = stallWithEntry(at(2, 6), at(1, 5));
    assertDiskIsSlow(n3.install(n3.snapshot(at(3, 4), n3.entry(1, 0, "123"))));

    assertFirstOfTwoAppendsWaitsForTheDisk(at(3, 4), at(1, 3), earlier);
  }

  @Test
  void givenPendingOverwrite_whenRatisEvictsItsEntries_thenTheirConfigurationStillCounts()
      throws IOException {
    for (int term = 2; term < 8; term++) {
      n3.append(term, n3.last(), 1, "x").join();
    }
    var unused = stallWithEntry(at(8, 8), at(7, 7));
    var overwrite = n3.append(9, at(3, 3), 1, "1234");
    n3.cluster.await("the overwrite", () -> n3.last().equals(at(9, 4)));
    for (int index = 5; index < 12; index++) {
      var pending = appendWithoutReply(at(index + 5, index), n3.last());
      assertThat(pending).isNotDone();
    }

    var second = appendWithoutReply(at(17, 5), at(9, 4));

    assertThat(n3.members()).isEqualTo("1234");
    Awaitility.await()
        .during(Duration.ofSeconds(1))
        .until(() -> !overwrite.isDone() && !second.isDone());
  }

  @Test
  void givenChunkOutOfOrder_whenTheLeaderFallsSilent_thenTheNodeStillCampaigns()
      throws IOException {
    var chunk = snapshot();
    chunk.getSnapshotChunkBuilder().setRequestIndex(3);
    assertThat(n3.install(chunk)).failsWithin(TestCluster.TIMEOUT);

    n3.cluster.await("the timeout", () -> n3.node().log().status().leader() == null);
  }

  @Test
  void givenPendingWrite_whenASnapshotArrives_thenItWaitsForTheDisk() throws IOException {
    CompletableFuture<Void> disk = stallWithEntry(at(2, 2), at(1, 1));

    assertDiskIsSlow(n3.install(snapshot()));

    disk.complete(null);
    n3.install(snapshot()).join();
    assertContinuesTheSnapshot();
  }

  @Test
  void givenLongerLogOfADeposedLeader_whenASnapshotArrives_thenAllOfItIsDropped()
      throws IOException {
    n3.append(1, at(1, 1), 1, "x x x 13 x").join();

    n3.install(snapshot()).join();

    assertContinuesTheSnapshot();
  }

  @Test
  void givenLogWithTheSnapshotsLastEntry_whenTheSnapshotArrives_thenLaterEntriesStay()
      throws IOException {
    n3.append(2, at(1, 1), 1, "1234 x x 12345").join();

    assertThat(n3.install(snapshot()).join()).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);

    n3.append(2, at(2, 5), 6, "x").join();
    n3.awaitApplied(6);
    assertThat(n3.members()).isEqualTo("12345");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "x x x 13 x"})
  void givenLogThatASnapshotReplaced_whenTheNodeStarts_thenItIsDropped(String entries)
      throws IOException {
    n3.append(1, at(1, 1), 1, entries).join();
    n3.append(2, at(1, 1), 1, "").join();
    n3.stop();
    n3.writeSnapshot(n3.group(), at(2, 4), n3.entry(2, 2, "1234"));

    n3.start();

    assertContinuesTheSnapshot();
  }

  @Test
  void givenReplacedEntriesBeforeAcknowledgedOnes_whenTheNodeStarts_thenOnlyTheFormerAreDropped()
      throws IOException {
    n3.append(1, at(1, 1), 1, "x x x").join();
    n3.append(2, at(1, 4), 1, "x").join();
    n3.stop();
    n3.writeSnapshot(n3.group(), at(2, 4), n3.entry(2, 2, "1234"));

    n3.start();

    assertThat(n3.node().division().getRaftLog().getStartIndex()).isEqualTo(5);
    assertThat(n3.last()).isEqualTo(at(2, 5));
  }

  @Test
  void givenReplacedEntriesBeforeOnesOfAnotherTerm_whenTheNodeStarts_thenThoseAreNeverTrusted()
      throws IOException {
    n3.append(1, at(1, 1), 1, "x x x").join();
    n3.append(3, at(1, 4), 1, "13").join();
    n3.append(5, at(1, 1), 1, "").join();
    n3.stop();

    SnapshotDirectory earlier = n3.writeSnapshot(n3.group(), at(2, 4), n3.entry(2, 2, "1234"));
    assertThatThrownBy(n3::start)
        .isInstanceOf(ReplicaFaultException.class)
        .hasMessageContaining("contradict the snapshot");

    earlier.delete();
    n3.writeSnapshot(n3.group(), at(4, 4), n3.entry(4, 2, "1234"));
    n3.start();
    assertThat(n3.last()).isEqualTo(at(4, 4));
  }

  @Test
  void givenRestart_whenTheLogIsPurgedBeforeItIsReplayed_thenLaterEntriesAreStillApplied() {
    n3.append(2, at(1, 1), 3, "123 x").join();
    n3.awaitApplied(3);
    n3.restart();

    assertThat(n3.node().dropHistory(TestCluster.TIMEOUT).join())
        .isEqualTo(new RetainedHistory(3, 0));

    n3.append(2, at(2, 3), 4, "x").join();
    n3.awaitApplied(4);
  }

  private InstallSnapshotRequestProto.Builder snapshot() throws IOException {
    return n3.snapshot(at(2, 4), n3.entry(2, 2, "1234"));
  }

  private void assertContinuesTheSnapshot() throws IOException {
    n3.awaitApplied(4);
    assertThat(n3.members()).isEqualTo("1234");
    assertThat(n3.last()).isEqualTo(at(2, 4));
    n3.append(2, at(2, 4), 5, "x").join();
    n3.awaitApplied(5);
    assertThat(n3.node().division().getRaftLog().getStartIndex()).isEqualTo(5);
  }

  /** Queues both appends behind an earlier write, and then lets the disk hang at their fsync. */
  private void assertFirstOfTwoAppendsWaitsForTheDisk(
      LogPosition entry, LogPosition previous, CompletableFuture<Void> earlier) {
    var first = appendWithoutReply(entry, previous);
    var second = appendWithoutReply(at(entry.term(), entry.index() + 1), entry);

    CompletableFuture<Void> disk = n3.stall();
    earlier.complete(null);

    Awaitility.await()
        .during(Duration.ofSeconds(1))
        .failFast(first::isDone)
        .until(() -> disk.getNumberOfDependents() > 0);
    disk.complete(null);
    assertThat(second.join().getMatchIndex()).isEqualTo(entry.index() + 1);
  }

  private CompletableFuture<Void> stallWithEntry(LogPosition entry, LogPosition previous) {
    CompletableFuture<Void> disk = n3.stall();
    var unused = appendWithoutReply(entry, previous);
    n3.cluster.await("the disk to hang", () -> disk.getNumberOfDependents() > 0);
    return disk;
  }

  private CompletableFuture<AppendEntriesReplyProto> appendWithoutReply(
      LogPosition entry, LogPosition previous) {
    var reply = n3.append(entry.term(), previous, 1, "x");
    n3.cluster.await("the entry " + entry, () -> n3.last().equals(entry));
    return reply;
  }

  private static void assertDiskIsSlow(CompletableFuture<?> reply) {
    assertThat(reply)
        .failsWithin(TestCluster.TIMEOUT)
        .withThrowableThat()
        .withMessageContaining("its disk is slow");
  }
}
