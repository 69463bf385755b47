// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ratis.storage.Configurations;
import io.quorumkeep.raft.ratis.storage.LogWrites;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ServerImplUtils;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The role, term, vote and configuration of this member. Ratis holds them, and has no public way to
 * change them. This is the only class that reaches them, and it decides nothing: {@link Voter} and
 * {@link Candidate} do.
 *
 * <p>Ratis guards them with the monitor of the division. Each method takes it. Ratis changes a
 * follower's log outside that monitor, so a caller that decides by the log uses {@link
 * #atomically}.
 */
final class ElectionState {
  private static final String REASON = "Quorumkeep's election";

  private static final String SERVER = "RaftServerImpl";
  private static final Method GET_ROLE = find(SERVER, "getRole");
  private static final Method GET_STATE = find(SERVER, "getState");
  private static final Method START_AS_PEER = find(SERVER, "startAsPeer", RaftPeerRole.class);
  private static final Method SET_ROLE = find(SERVER, "setRole", RaftPeerRole.class, Object.class);
  private static final Method CHANGE_TO_LEADER = find(SERVER, "changeToLeader");
  private static final Method CHANGE_TO_FOLLOWER =
      find(
          SERVER,
          "changeToFollower",
          long.class,
          boolean.class,
          boolean.class,
          Object.class,
          AtomicBoolean.class);
  private static final Method PAUSE = find("RoleInfo", "setLeaderElectionPause", boolean.class);

  private static final String STATE = "ServerState";
  private static final Method UPDATE_TERM = find(STATE, "updateCurrentTerm", long.class);
  private static final Method GRANT_VOTE = find(STATE, "grantVote", RaftPeerId.class);
  private static final Method PERSIST = find(STATE, "persistMetadata");
  private static final Method SET_LEADER = find(STATE, "setLeader", RaftPeerId.class, Object.class);
  private static final Method SET_CONF = find(STATE, "setRaftConf", RaftConfiguration.class);
  private static final Method REMOVE_CONFS = find(STATE, "truncate", long.class);

  private final RaftServer.Division division;
  private final Object state;
  private final Object logLock = new Object();
  private final LogWrites writes;

  /** Call it before the server starts. Ratis then times a silent leader, but holds no election. */
  ElectionState(RaftServer.Division division) throws IOException {
    this.division = division;
    this.writes = new LogWrites(division);
    this.state = call(GET_STATE, division);
    call(PAUSE, call(GET_ROLE, division), true);
  }

  RaftServer.Division division() {
    return division;
  }

  PeerId self() {
    return new PeerId(division.getId().toString());
  }

  @Nullable PeerId leader() {
    RaftPeerId leader = division.getInfo().getLeaderId();
    return leader == null ? null : new PeerId(leader.toString());
  }

  LogWrites writes() {
    return writes;
  }

  /** Held while a leader's message changes the log. Take it before the monitor of the division. */
  Object logLock() {
    return logLock;
  }

  /** Runs a step while nothing else changes the role, term, log or configuration. */
  <T> T atomically(CheckedSupplier<T, IOException> step) throws IOException {
    synchronized (logLock) {
      synchronized (division) {
        return step.get();
      }
    }
  }

  /**
   * Call it after the server has started. Ratis gives a listener a role that has no timeout, and
   * leaves a node half started that is not in both halves of a joint configuration. Either may be
   * needed as a candidate, so all nodes run as followers, and the configuration says who votes.
   */
  void startAsFollower() throws IOException {
    synchronized (division) {
      if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
        call(START_AS_PEER, division, RaftPeerRole.FOLLOWER);
      } else if (division.getInfo().isListener()) {
        call(SET_ROLE, division, RaftPeerRole.FOLLOWER, REASON);
      }
    }
  }

  /** The last entry of the log, or of the snapshot if that is later. */
  static LogPosition lastEntry(RaftServer.Division division) {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    SnapshotInfo snapshot = division.getStateMachine().getLatestSnapshot();
    if (snapshot != null && (last == null || last.getIndex() < snapshot.getIndex())) {
      last = snapshot.getTermIndex();
    }
    return last == null ? LogPosition.NONE : new LogPosition(last.getTerm(), last.getIndex());
  }

  /** Then the log is dropped already, and {@link #lastEntry} does not show the snapshot yet. */
  boolean isInstallingSnapshot() {
    return division.getRaftLog().getSnapshotIndex() > lastEntry(division).index();
  }

  /** Who has this member's vote in the current term. */
  @Nullable PeerId votedFor() throws IOException {
    var durable = division.getRaftStorage().getMetadataFile().getMetadata();
    String name = durable.getVotedFor().toString();
    return durable.getTerm() < division.getInfo().getCurrentTerm() || name.isEmpty()
        ? null
        : new PeerId(name);
  }

  /** Becomes a follower in this term or a later one. A follower's timeout goes on running. */
  void follow(long term) throws IOException {
    synchronized (division) {
      enter(term);
      persist();
    }
  }

  /** As {@link #follow}, but the caller must {@link #persist} the term, or {@link #vote} in it. */
  void enter(long term) throws IOException {
    changeToFollower(term, /* restartTimeout= */ false);
  }

  /** Votes durably in the current term, and gives the candidate a whole timeout. */
  void vote(RaftPeerId candidate) throws IOException {
    synchronized (division) {
      restartTimeout();
      call(GRANT_VOTE, state, candidate);
      persist();
    }
  }

  /** Becomes a follower with a new election timer. */
  void restartTimeout() throws IOException {
    changeToFollower(division.getInfo().getCurrentTerm(), /* restartTimeout= */ true);
  }

  void persist() throws IOException {
    call(PERSIST, state);
  }

  void forgetLeader() throws IOException {
    synchronized (division) {
      call(SET_LEADER, state, null, REASON);
    }
  }

  /** Begins the next term with a durable vote for this member, and returns that term. */
  long beginTerm() throws IOException {
    synchronized (division) {
      long term = division.getInfo().getCurrentTerm() + 1;
      call(UPDATE_TERM, state, term);
      call(GRANT_VOTE, state, division.getId());
      persist();
      return term;
    }
  }

  /**
   * Makes this candidate the leader. If that fails, it is a follower again.
   *
   * <p>The first entry of a leader is one half of its configuration, and it needs senders for that
   * half only. Ratis would make them for both, so it would fail for a node that is a voter in one
   * and a listener in the other, and would keep sending the log to a node that was removed.
   */
  void lead() throws IOException {
    synchronized (division) {
      RaftLog log = division.getRaftLog();
      long first = log.getNextIndex();
      try {
        call(SET_CONF, state, firstConfiguration(first));
        call(CHANGE_TO_LEADER, division);
      } catch (IOException | RuntimeException e) {
        if (log.getNextIndex() == first) {
          call(REMOVE_CONFS, state, first);
        }
        follow(division.getInfo().getCurrentTerm());
        throw e;
      }
    }
  }

  /** Makes this the latest configuration that Ratis holds. */
  void setConfiguration(RaftConfiguration configuration) throws IOException {
    synchronized (division) {
      call(REMOVE_CONFS, state, configuration.getLogEntryIndex());
      call(SET_CONF, state, configuration);
    }
  }

  /** A leader that is leaving stays as a listener, for the reason in {@link MembershipChange}. */
  private RaftConfiguration firstConfiguration(long index) {
    RaftConfiguration latest = division.getRaftConf();
    boolean undoes =
        division.getRaftLog().getLastCommittedIndex() < latest.getLogEntryIndex()
            && Configurations.voters(latest).mustUndoIfUncommitted();
    Function<RaftPeerRole, Collection<RaftPeer>> half =
        undoes ? latest::getPreviousPeers : latest::getCurrentPeers;
    List<RaftPeer> voters = List.copyOf(half.apply(RaftPeerRole.FOLLOWER));
    List<RaftPeer> listeners = new ArrayList<>(half.apply(RaftPeerRole.LISTENER));
    RaftPeer self = division.getPeer();
    if (!voters.contains(self) && !listeners.contains(self)) {
      listeners.add(RaftPeer.newBuilder(self).setStartupRole(RaftPeerRole.LISTENER).build());
    }
    return ServerImplUtils.newRaftConfiguration(voters, listeners, index, List.of(), List.of());
  }

  /** Does not wait for the threads of the old role, which may need the monitor to end. */
  private void changeToFollower(long term, boolean restartTimeout) throws IOException {
    call(CHANGE_TO_FOLLOWER, division, term, restartTimeout, true, REASON, new AtomicBoolean());
  }

  private static Object call(Method method, Object target, @Nullable Object... arguments)
      throws IOException {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw new IOException(method.getName() + " failed in Ratis: " + e.getCause(), e.getCause());
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot call " + method, e);
    }
  }

  private static Method find(String owner, String name, Class<?>... parameters) {
    try {
      Method method =
          Class.forName("org.apache.ratis.server.impl." + owner)
              .getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis changes roles differently", e);
    }
  }
}
