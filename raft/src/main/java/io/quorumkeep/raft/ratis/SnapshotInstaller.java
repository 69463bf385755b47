// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.ratis.snapshot.SnapshotStore;
import io.quorumkeep.raft.ratis.storage.BaseConfiguration;
import io.quorumkeep.raft.ratis.storage.TermHistory;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;

/**
 * Passes a leader's snapshot to Ratis, and adds the steps of Raft's InstallSnapshot that Ratis
 * 3.3.0 lacks.
 *
 * <p>Ratis adopts the configuration that comes with any chunk, even one that it rejects, so it gets
 * none. It also assumes that the log ends before the snapshot, and that no write is pending.
 */
record SnapshotInstaller(
    ElectionState state, ConfigurationGuard configurations, SnapshotStore store) {

  /**
   * Takes one chunk.
   *
   * @param leaderTerms what the first chunk said of the leader's log
   * @return why the leader must try again; empty if Ratis got the chunk
   */
  Optional<String> take(
      InstallSnapshotRequestProto chunk, List<TermHistory.Span> leaderTerms, Consumer<Object> ratis)
      throws IOException {
    RaftLog log = state.division().getRaftLog();
    TermIndex last = TermIndex.valueOf(chunk.getSnapshotChunk().getTermIndex());
    synchronized (state.logLock()) {
      if (log.getLastCommittedIndex() < last.getIndex() && follow(chunk.getLeaderTerm())) {
        if (isRestoring()) {
          return Optional.of("it is still restoring the previous snapshot");
        }
        if ((chunk.getSnapshotChunk().getDone() || log.contains(last)) && !prepareLog(log, last)) {
          return Optional.of(SerialAppends.SLOW_DISK);
        }
      }
      BaseConfiguration verified =
          store.receive(
              BaseConfiguration.sent(chunk, leaderTerms),
              () ->
                  ratis.accept(
                      chunk.toBuilder().clearLastRaftConfigurationLogEntryProto().build()));
      if (verified != null && log.getSnapshotIndex() == verified.snapshot().index()) {
        configurations.installed(verified);
      }
      return Optional.empty();
    }
  }

  /** Returns false for a deposed leader, which Ratis rejects. */
  private boolean follow(long term) throws IOException {
    return state.atomically(() -> {
      DivisionInfo info = state.division().getInfo();
      boolean isCurrent = info.isAlive() && term >= info.getCurrentTerm();
      if (isCurrent) {
        state.follow(term);
      }
      return isCurrent;
    });
  }

  private boolean isRestoring() {
    StateMachine machine = state.division().getStateMachine();
    return !machine.getLifeCycleState().isRunning()
        && machine.getLastAppliedTermIndex().getIndex()
            < state.division().getRaftLog().getSnapshotIndex();
  }

  /**
   * The snapshot's last entry is committed. If the log has it, committing it makes the snapshot
   * unnecessary. If the log has another entry there, neither that nor any later one can be
   * committed, and they are dropped.
   *
   * @return false if the disk is too slow
   */
  private boolean prepareLog(RaftLog log, TermIndex last) throws IOException {
    if (log.contains(last)) {
      if (state.writes().awaitDurable()) {
        log.updateCommitIndex(last.getIndex(), last.getTerm(), /* isLeader= */ false);
      }
      return log.getLastCommittedIndex() >= last.getIndex();
    }
    if (log.getNextIndex() > last.getIndex()) {
      configurations.overwrite(() -> {
        var unused = log.truncate(last.getIndex());
      });
    }
    return state.writes().awaitDurable();
  }
}
