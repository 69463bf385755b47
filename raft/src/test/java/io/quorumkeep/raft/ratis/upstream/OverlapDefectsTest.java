// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import static io.quorumkeep.raft.ratis.upstream.Entries.configuration;
import static io.quorumkeep.raft.ratis.upstream.Entries.data;
import static io.quorumkeep.raft.ratis.upstream.ScriptedServer.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Appends and snapshots that overlap what a follower has. */
class OverlapDefectsTest {
  private static final TermIndex FIRST = TermIndex.valueOf(1, 0);
  private static final TermIndex SNAPSHOT = TermIndex.valueOf(2, 2);

  private final ScriptedServer n1;
  private final Machine machine = new Machine();

  OverlapDefectsTest(@TempDir Path directory) throws IOException {
    n1 = new ScriptedServer(directory, "n1");
    n1.start(machine);
    n1.append("n2", 1, -1, configuration(1, 0, "n1 n2 n3"));
  }

  @AfterEach
  void close() throws IOException {
    n1.close();
  }

  @Test
  void givenLaterConfiguration_whenAnEarlierAppendIsRepeated_thenTheOldOneIsInForceAgain()
      throws IOException {
    LogEntryProto repeated = data(1, 1);
    n1.append("n2", 1, -1, repeated, configuration(1, 2, "n1 n2 n3 n4"));

    append(1, FIRST, repeated).join();

    assertThat(n1.log().get(2).hasConfigurationEntry()).isTrue();
    assertThat(n1.division().getRaftConf().getAllPeers()).hasSize(3);
  }

  @Test
  void givenChunkOfADeposedLeader_whenItIsRejected_thenItsConfigurationIsAdoptedAndStored()
      throws IOException {
    n1.append("n3", 3, -1, configuration(3, 1, "n1 n2 n3"));

    assertThat(install(configuration(0, 9, "n1 n2"))).isEqualTo(InstallSnapshotResult.NOT_LEADER);

    n1.restart();
    assertThat(n1.division().getRaftConf().getAllPeers()).hasSize(2);
  }

  /**
   * A leader sends its latest configuration, which is after the snapshot if there was an election
   * since.
   */
  @Test
  void givenSnapshotWithALaterConfiguration_whenAnAppendFollows_thenTheOneBeforeIsInForceAgain()
      throws IOException {
    install(configuration(0, 9, "n1 n2 n3 n4 n5"));

    assertThat(append(2, SNAPSHOT, data(2, 3)).join().getMatchIndex()).isEqualTo(3);

    assertThat(n1.division().getRaftConf().getAllPeers()).hasSize(3);
  }

  @Test
  void givenLongerLogOfADeposedLeader_whenASnapshotIsInstalled_thenItStaysAndIsCommitted()
      throws IOException {
    n1.append("n2", 1, -1, data(1, 1), data(1, 2), data(1, 3));

    install(configuration(0, 1, "n1 n2 n3"));

    assertThat(n1.log().getLastCommittedIndex()).isEqualTo(2);
    assertThat(n1.log().getTermIndex(2)).isEqualTo(TermIndex.valueOf(1, 2));
  }

  @Test
  void givenPendingWrites_whenTheyAreRepeatedOrOverwriteEntries_thenTheyAreAcknowledgedAtOnce()
      throws IOException {
    n1.close();
    n1.properties.set("raft.server.log.append-entries.compose.enabled", "false");
    Machine slow = new Machine();
    n1.start(slow);
    try (Gate first = new Gate();
        Gate second = new Gate()) {
      slow.beforeFlush = first::pass;
      LogEntryProto entry = data(1, 1);
      var pending = append(1, FIRST, entry);
      await().until(first::isReached);
      assertThat(append(1, FIRST, entry).join().getMatchIndex()).isEqualTo(1);
      assertThat(pending).isNotDone();

      var overwrite = append(2, FIRST, data(2, 1));
      var unused = append(2, TermIndex.valueOf(2, 1), data(2, 2));
      slow.beforeFlush = second::pass;
      first.open();

      assertThat(overwrite.join().getMatchIndex()).isEqualTo(1);
      assertThat(n1.log().getFlushIndex()).isZero();
    }
  }

  /** A follower does not time out while an operation is outstanding. */
  @Test
  void givenChunkOutOfOrder_whenItIsRejected_thenItStaysOutstanding() throws IOException {
    var request =
        InstallSnapshotRequestProto.newBuilder().setServerRequest(n1.from("n2")).setLeaderTerm(1);
    request.getSnapshotChunkBuilder().setRequestIndex(3);

    assertThatThrownBy(() -> n1.server().installSnapshot(request.build()))
        .hasMessageContaining("chunk index 3");

    assertThat(n1.info().getRoleInfoProto().getFollowerInfo().getOutstandingOp()).isOne();
  }

  private CompletableFuture<AppendEntriesReplyProto> append(
      long term, TermIndex previous, LogEntryProto entry) throws IOException {
    // The division takes it on this thread, so the order is that of the calls.
    return ((RaftServerAsynchronousProtocol) n1.division())
        .appendEntriesAsync(
            n1.appendRequest("n2", term, -1)
                .setPreviousLog(previous.toProto())
                .addEntries(entry)
                .build());
  }

  private InstallSnapshotResult install(LogEntryProto configuration) throws IOException {
    var request =
        InstallSnapshotRequestProto.newBuilder()
            .setServerRequest(n1.from("n2"))
            .setLeaderTerm(2)
            .setLastRaftConfigurationLogEntryProto(configuration);
    request
        .getSnapshotChunkBuilder()
        .setTermIndex(SNAPSHOT.toProto())
        .setRequestId("a")
        .setDone(true);
    return n1.server().installSnapshot(request.build()).getResult();
  }

  /** Has no state, so its snapshots need no files. */
  private static final class Machine extends BaseStateMachine {
    volatile Runnable beforeFlush = () -> {};
    private volatile @Nullable SnapshotInfo snapshot;

    @Override
    public CompletableFuture<Void> flush(long index) {
      beforeFlush.run();
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void pause() {
      snapshot = new FileListSnapshotInfo(List.of(), SNAPSHOT);
    }

    @Override
    public LifeCycle.State getLifeCycleState() {
      return snapshot == null ? LifeCycle.State.RUNNING : LifeCycle.State.PAUSED;
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
      return snapshot;
    }
  }
}
