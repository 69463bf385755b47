// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.ratis.snapshot.SnapshotSchedule;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore.Checkpoint;
import io.quorumkeep.raft.ratis.snapshot.Snapshotter;
import io.quorumkeep.raft.ratis.storage.BaseConfiguration;
import io.quorumkeep.raft.ratis.storage.ByteStrings;
import io.quorumkeep.raft.ratis.storage.RatisStorageDirectory;
import io.quorumkeep.raft.ratis.storage.TermHistory;
import io.quorumkeep.raft.snapshot.SnapshotDamagedException;
import io.quorumkeep.raft.storage.HighWaterMark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Feeds committed entries to the {@link ReplicatedStateMachine}.
 *
 * <p>Ratis logs an exception of apply, skips the entry and goes on: here any failure halts. Ratis
 * also starts from the last snapshot while the state may hold later entries: those are skipped.
 * {@code seen} is where Ratis is in the log, its own entries included; {@code appliedIndex} is what
 * the state holds.
 */
final class RatisStateMachine extends BaseStateMachine {
  private static final CompletableFuture<Message> DONE =
      CompletableFuture.completedFuture(Message.EMPTY);
  private static final CompletableFuture<Void> WRITTEN = CompletableFuture.completedFuture(null);

  private final ReplicatedStateMachine stateMachine;
  private final SnapshotStore snapshotStore;
  private final HighWaterMark mark;
  private final TermHistory terms;
  private final RatisStorageDirectory current;
  private final HaltPolicy haltPolicy;
  private final RoleChangeNotifier roles;
  private final Snapshotter snapshots;
  private final SnapshotSchedule turns;
  private final IntConsumer onApplyingOwn;
  private volatile TermIndex seen;
  private volatile long appliedIndex;
  private volatile long loadedSnapshot;
  private volatile boolean halted;
  private volatile RaftServer.@Nullable Division division;

  /**
   * Goes on from where {@code StartupRecovery} left the disk.
   *
   * @param limits say when to take snapshots
   * @param onApplyingOwn gets the size of each entry that this node proposed, before it is applied
   */
  RatisStateMachine(
      String self,
      ReplicatedStateMachine stateMachine,
      SnapshotStore snapshotStore,
      HighWaterMark mark,
      TermHistory terms,
      RatisStorageDirectory current,
      HaltPolicy haltPolicy,
      LogLimits limits,
      IntConsumer onApplyingOwn) {
    this.onApplyingOwn = onApplyingOwn;
    this.stateMachine = stateMachine;
    this.snapshotStore = snapshotStore;
    this.mark = mark;
    this.terms = terms;
    this.current = current;
    this.haltPolicy = haltPolicy;
    this.turns = new SnapshotSchedule(self, this::members, limits);
    this.roles = new RoleChangeNotifier(stateMachine);
    this.snapshots =
        new Snapshotter(
            stateMachine,
            snapshotStore,
            () -> division().getRaftLog(),
            () -> getLastAppliedTermIndex().getIndex(),
            this::halt);
    SnapshotInfo latest = snapshotStore.getLatestSnapshot();
    this.seen = latest == null ? TermIndex.INITIAL_VALUE : latest.getTermIndex();
    this.loadedSnapshot = seen.getIndex();
    this.appliedIndex = stateMachine.applied().index();
  }

  /** Tells the state machine what this node is, if nothing has happened yet. */
  void started() {
    snapshots.start();
    roles.poll(division().getInfo());
  }

  /** What the state holds, or where Ratis is, whichever is later. */
  long appliedIndex() {
    return Math.max(appliedIndex, seen.getIndex());
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage)
      throws IOException {
    super.initialize(server, groupId, storage);
    current.open(storage);
    // Installing a snapshot and adding members hang forever unless it is RUNNING.
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction) {
    RaftClientRequest request = transaction.getClientRequest();
    if (request != null && request.getMessage() instanceof PendingAppend proposal) {
      proposal.appending();
    }
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    LogPosition position = new LogPosition(entry.getTerm(), entry.getIndex());
    ByteString data = ByteStrings.fromRatis(entry.getStateMachineLogEntry().getLogData());
    RaftClientRequest request = transaction.getClientRequest();
    try {
      requireRunning();
      if (request != null) {
        onApplyingOwn.accept(data.size());
      }
      terms.record(TermHistory.Span.of(entry));
      if (position.index() > appliedIndex) {
        stateMachine.apply(position, data);
        appliedIndex = position.index();
      }
      see(position);
      boolean isDue = turns.isDue(snapshotStore.latestIndex(), position.index(), data.size());
      if (isDue && position.index() == appliedIndex) {
        snapshots.begin();
      }
    } catch (Throwable t) {
      throw halt("applying the entry at " + position, t);
    }
    if (request != null && request.getMessage() instanceof PendingAppend proposal) {
      proposal.applied(position);
    }
    return DONE;
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    terms.record(TermHistory.Span.of(term, index));
    see(new LogPosition(term, index));
  }

  @Override
  public TermIndex getLastAppliedTermIndex() {
    return seen;
  }

  /** {@link Snapshotter} takes them, and this thread must not wait. */
  @Override
  public long takeSnapshot() {
    return RaftLog.INVALID_LOG_INDEX;
  }

  private List<String> members() {
    return division().getRaftConf().getAllPeers().stream()
        .map(peer -> peer.getId().toString())
        .sorted()
        .toList();
  }

  /** The index of the snapshot that this member started with, or last installed. */
  long loadedSnapshot() {
    return loadedSnapshot;
  }

  /** What takes and removes snapshots. */
  Snapshotter snapshots() {
    return snapshots;
  }

  @Override
  public void close() throws IOException {
    snapshots.close();
    super.close();
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return snapshotStore;
  }

  /**
   * A snapshot of the leader has arrived, and is about to replace those of this node. Ratis calls
   * this from the network; what is thrown here makes the leader send the snapshot again.
   */
  @Override
  public void pause() {
    try {
      snapshotStore.verifyReceived(stateMachine);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot verify the snapshot from the leader", e);
    }
    if (getLifeCycleState() != LifeCycle.State.PAUSED) {
      getLifeCycle().transition(LifeCycle.State.PAUSING);
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  /** The snapshot of the leader is in place; this is the thread that applies. */
  @Override
  public void reinitialize() {
    try {
      requireRunning();
      snapshotStore.find();
      Checkpoint latest = snapshotStore.latest();
      if (latest == null) {
        throw new IllegalStateException("no valid snapshot after one was installed");
      }
      loadedSnapshot = latest.manifest().position().index();
      snapshotStore.restore(latest, stateMachine);
      BaseConfiguration base = latest.configuration();
      if (base != null) {
        current.persistConfiguration(base.entry());
      }
      appliedIndex = stateMachine.applied().index();
      LogPosition position = latest.manifest().position();
      seen = TermIndex.valueOf(position.term(), position.index());
      mark.raise(position);
      terms.record(TermHistory.Span.of(position.term(), position.index()));
    } catch (Throwable t) {
      throw halt("restoring the snapshot from the leader", t);
    }
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }

  /** Ratis is about to force entries, and counts them then. */
  @Override
  public CompletableFuture<Void> flush(long index) {
    try {
      current.settleLog();
      return WRITTEN;
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Ratis has just tried to replace the file that says who the members are. */
  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
    try {
      current.persistConfiguration(
          LogEntryProto.newBuilder()
              .setTerm(term)
              .setIndex(index)
              .setConfigurationEntry(members)
              .build());
    } catch (IOException | RuntimeException e) {
      throw halt("making the list of members durable", e);
    }
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
    halted = true;
    haltPolicy.halt("writing the log", cause);
  }

  @Override
  public void notifyLeaderReady() {
    roles.poll(division().getInfo());
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
    roles.poll(division().getInfo());
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    roles.lost(division().getInfo());
  }

  private void see(LogPosition position) {
    seen = TermIndex.valueOf(position.term(), position.index());
    // An entry can be committed by others before it is in this node's own log.
    if (division().getRaftLog().getFlushIndex() >= position.index()) {
      mark.raise(position);
    }
  }

  private RaftServer.Division division() {
    RaftServer.Division known = division;
    if (known == null) {
      try {
        known = getServer().join().getDivision(getGroupId());
      } catch (IOException e) {
        throw new IllegalStateException("callback from a Raft group that does not exist", e);
      }
      division = known;
    }
    return known;
  }

  private void requireRunning() {
    if (halted) {
      throw new IllegalStateException("this node was halted");
    }
  }

  private IllegalStateException halt(String reason, Throwable cause) {
    if (!halted) {
      halted = true;
      haltPolicy.halt(
          reason,
          cause instanceof SnapshotDamagedException
              ? ReplicaFaultException.damaged(String.valueOf(cause.getMessage()), cause)
              : cause);
    }
    return new IllegalStateException("halted while " + reason, cause);
  }
}
