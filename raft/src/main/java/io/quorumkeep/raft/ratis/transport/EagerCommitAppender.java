// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ratis.snapshot.SnapshotSender;
import io.quorumkeep.raft.ratis.storage.LostEntriesGuard;
import java.io.IOException;
import java.util.function.Function;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Sends the log to one follower, and on demand tells it how far the log is committed.
 *
 * <p>Ratis tells with the next entry or heartbeat, and a heartbeat can be asked for; but the wish
 * is forgotten with the next message of any kind, even one that was made before the commit, and a
 * heartbeat teaches nothing while an append is not yet answered. So this remembers what the
 * follower was told.
 *
 * <p>A follower that waits for an entry learns of its commit from {@link CommitPiggyback}. So the
 * heartbeat is delayed, and under load the next entry makes it unnecessary.
 */
public final class EagerCommitAppender extends GrpcLogAppender {
  static final long ANNOUNCE_DELAY_MS = 20;

  /** After this many election timeouts, an append that no longer awaits a reply is sent again. */
  private static final int TIMEOUTS_BEFORE_REPEAT = 2;

  private final EagerCommitRpc.Dependencies deps;
  private final PeerId peer;
  private final ListenerCatchUpWorkaround welcome;
  private final SnapshotSender snapshots;
  private volatile long wanted = -1;
  private volatile long told = -1;
  private volatile Timestamp appended = Timestamp.currentTime();

  /** Whether the follower lacks what the log has no more. Only this appender's thread asks. */
  private boolean lacksLog;

  EagerCommitAppender(
      EagerCommitRpc.Dependencies deps,
      Function<RaftPeer, ManagedChannel> connect,
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower) {
    super(server, state, follower);
    this.deps = deps;
    this.peer = new PeerId(follower.getId().toString());
    this.welcome = new ListenerCatchUpWorkaround(server, follower);
    this.snapshots =
        new SnapshotSender(this, deps.terms(), () -> connect.apply(follower.getPeer()));
  }

  /** Sends a heartbeat as soon as it would teach the follower {@code commitIndex}. */
  void announce(long commitIndex) {
    if (commitIndex > wanted) {
      wanted = commitIndex;
      if (announceDelayMs() <= 0) {
        notifyLogAppender();
      }
    }
  }

  /** Whether the follower lacks entries. A snapshot has its own connection and timeout. */
  boolean awaitsAcknowledgment() {
    return !snapshots.isBusy() && getFollower().getMatchIndex() < getRaftLog().getNextIndex() - 1;
  }

  /** 0 if a heartbeat is due now. */
  @Override
  public long getHeartbeatWaitTimeMs() {
    return mustTell() ? 0 : super.getHeartbeatWaitTimeMs();
  }

  /**
   * With nothing to send, waits until a heartbeat is due. Ratis 3.3.0 does not wait at all while it
   * has no connection, and keeps a CPU busy for as long as a follower is down.
   */
  @Override
  public long getWaitTimeMs() {
    return hasAppendEntries() && !lacksLog ? super.getWaitTimeMs() : idleTimeMs();
  }

  /** Nobody wakes the thread for an announcement that is not due yet. */
  private long idleTimeMs() {
    long delay = announceDelayMs();
    long heartbeat = Math.max(0, getHeartbeatWaitTimeMs());
    return delay > 0 ? Math.min(delay, heartbeat) : heartbeat;
  }

  private long announceDelayMs() {
    return deps.streams().serves(peer) ? ANNOUNCE_DELAY_MS - appended.elapsedTimeMs() : 0;
  }

  /**
   * Never one for Ratis to send: {@link SnapshotSender} does, as soon as the follower answers
   * heartbeats, and these go on.
   */
  @Override
  public @Nullable SnapshotInfo shouldInstallSnapshot() {
    lacksLog = snapshots.isBusy();
    SnapshotInfo snapshot = lacksLog ? null : super.shouldInstallSnapshot();
    if (snapshot != null) {
      lacksLog = true;
      if (getFollower().getLastRpcResponseTime().elapsedTimeMs()
          < getServer().properties().maxRpcTimeoutMs()) {
        snapshots.begin(snapshot);
      }
    }
    return null;
  }

  private boolean mustTell() {
    return wanted > told
        && announceDelayMs() <= 0
        && !hasAppendEntries()
        && !hasPendingDataRequests();
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    welcome.poll();
    countCommittedAsMatched();
    repeatUnacknowledged();
    if (lacksLog && getHeartbeatWaitTimeMs() > 0) {
      return null;
    }
    boolean unanswered = hasPendingDataRequests();
    AppendEntriesRequestProto request =
        super.newAppendEntriesRequest(callId, heartbeat || lacksLog);
    if (request != null && request.getEntriesCount() > 0) {
      appended = Timestamp.currentTime();
    }
    // Made while an append is unanswered, a heartbeat does not say after which entry it comes, and
    // its commit index counts for nothing.
    if (request != null
        && (request.getEntriesCount() > 0 || request.hasPreviousLog() || !unanswered)) {
      told = Math.max(told, request.getLeaderCommit());
    }
    return request == null ? null : withHistory(withSafeCommit(request));
  }

  private AppendEntriesRequestProto withHistory(AppendEntriesRequestProto request) {
    return getFollower().getMatchIndex() >= 0
        ? request
        : request.toBuilder().setUnknownFields(LostEntriesGuard.attachment(deps.terms())).build();
  }

  /**
   * If a request names no previous entry, a follower on Ratis 3.3.0 commits one entry more than the
   * request holds. That entry may be from a deposed leader, such as the first one of a new cluster.
   */
  public static AppendEntriesRequestProto withSafeCommit(AppendEntriesRequestProto request) {
    long last = request.getEntriesCount() - 1L;
    return request.hasPreviousLog() || request.getLeaderCommit() <= last
        ? request
        : request.toBuilder().setLeaderCommit(last).build();
  }

  /**
   * Ratis 3.3.0 learns how much a follower has only when that takes new entries. A node that got
   * the whole log in an earlier attempt to come in takes none, and would block all changes of
   * members until the next entry. What both have committed is the same on both, so that counts too.
   */
  private void countCommittedAsMatched() {
    FollowerInfo follower = getFollower();
    long committed = Math.min(follower.getCommitIndex(), getRaftLog().getLastCommittedIndex());
    if (committed < follower.getNextIndex() && follower.updateMatchIndex(committed)) {
      getLeaderState().onFollowerSuccessAppendEntries(follower);
    }
  }

  /**
   * When a stream fails, Ratis 3.3.0 forgets the appends that awaited a reply. If the follower has
   * their entries, only the reply to a later append tells the leader. A new leader accepts no entry
   * before its first one is committed, so it would lead forever without committing anything.
   */
  private void repeatUnacknowledged() {
    FollowerInfo follower = getFollower();
    long last = follower.getNextIndex() - 1;
    if (follower.getMatchIndex() < last
        && getRaftLog().getLastCommittedIndex() < last
        && !lacksLog
        && !hasAppendEntries()
        && !hasPendingDataRequests()
        && appended.elapsedTimeMs()
            > TIMEOUTS_BEFORE_REPEAT * (long) getServer().properties().maxRpcTimeoutMs()) {
      follower.decreaseNextIndex(last);
    }
  }

  @Override
  public void run() throws IOException {
    // A leader that has become a listener gets a sender to itself, and would depose itself.
    if (getFollowerId().equals(getServer().getId())) {
      return;
    }
    deps.appenders().add(this);
    try {
      super.run();
    } catch (RaftLogIOException e) {
      if (isRunning()) {
        deps.logUnreadable().run();
      }
      throw e;
    } finally {
      deps.appenders().remove(this);
    }
  }
}
