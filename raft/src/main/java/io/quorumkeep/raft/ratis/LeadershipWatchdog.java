// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.ElectionTimeouts;
import io.quorumkeep.raft.ratis.storage.Configurations;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader step down that cannot lead. Its heartbeats would keep others from being elected.
 *
 * <p>Ratis looks for a lost majority only when its leader has had nothing to do for an election
 * timeout. One that keeps getting proposals stays leader, and they all wait. Runs every half of the
 * shorter election timeout, and acts when two looks in a row agree, since a process that was paused
 * finds all answers late at the first. It does not ask Ratis to step down, because the thread that
 * would handle the request may be what has failed.
 */
final class LeadershipWatchdog implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipWatchdog.class);

  /** Five election timeouts, far more than one entry takes to be committed or applied. */
  private static final int MAX_STUCK_POLLS = 10;

  private final ElectionState state;
  private final RaftServer.Division division;
  private final PeerId self;
  private final ElectionTimeouts timeouts;
  private boolean wasAlone;
  private long progress;
  private int stuckPolls;

  LeadershipWatchdog(ElectionState state, ElectionTimeouts timeouts) {
    this.state = state;
    this.division = state.division();
    this.self = new PeerId(division.getId().toString());
    this.timeouts = timeouts;
  }

  @Override
  public void run() {
    try {
      DivisionInfo info = division.getInfo();
      long term = info.getCurrentTerm();
      boolean leads = info.isLeader() && info.isAlive();
      boolean alone = leads && isAlone();
      countStuckPolls(leads);
      if (alone && wasAlone) {
        LOG.warn("{} has not heard from a majority and is stepping down", self);
        stepDown(term);
      } else if (stuckPolls > MAX_STUCK_POLLS) {
        LOG.error(
            "{} was elected but has applied nothing after entry {}, and is stepping down."
                + " Restart it if this persists.",
            self,
            info.getLastAppliedIndex());
        stepDown(term);
      } else if (leads && hasBecomeListener()) {
        LOG.info("{} is no longer a voter and is stepping down", self);
        stepDown(term);
      }
      wasAlone = alone;
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot tell whether {} is still the leader", self, e);
    }
  }

  private void stepDown(long term) throws IOException {
    stuckPolls = 0;
    synchronized (division) {
      DivisionInfo info = division.getInfo();
      if (info.isAlive() && info.isLeader() && info.getCurrentTerm() == term) {
        state.follow(term);
      }
    }
  }

  /** Waiting for a follower is not being stuck: a snapshot can take minutes to reach it. */
  private void countStuckPolls(boolean leads) {
    DivisionInfo info = division.getInfo();
    long committed = division.getRaftLog().getLastCommittedIndex();
    long applied = info.getLastAppliedIndex();
    boolean isDue = leads && ((!info.isLeaderReady() && applied < committed) || canCommit());
    stuckPolls = isDue && committed + applied == progress ? stuckPolls + 1 : 0;
    progress = committed + applied;
  }

  /** Whether this leader and a quorum have an entry of its term that is not committed. */
  private boolean canCommit() {
    RaftLog log = division.getRaftLog();
    RaftConfiguration configuration = division.getRaftConf();
    DivisionInfo info = division.getInfo();
    long next =
        info.isLeaderReady()
            ? log.getLastCommittedIndex() + 1
            : Math.max(log.getLastCommittedIndex() + 1, configuration.getLogEntryIndex());
    List<ServerRpcProto> followers = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    long[] matched = info.getFollowerMatchIndices();
    if (log.getFlushIndex() < next || matched == null || matched.length != followers.size()) {
      return false;
    }
    Set<PeerId> holders = new HashSet<>(List.of(self));
    for (int i = 0; i < matched.length; i++) {
      if (matched[i] >= next) {
        holders.add(idOf(followers.get(i)));
      }
    }
    return Configurations.voters(configuration).isQuorum(holders::contains);
  }

  private boolean hasBecomeListener() {
    RaftConfiguration configuration = division.getRaftConf();
    return configuration.getPeer(division.getId(), RaftPeerRole.LISTENER) != null
        && !Configurations.voters(configuration).contains(self)
        && division.getInfo().getLastAppliedIndex() >= configuration.getLogEntryIndex();
  }

  private boolean isAlone() {
    RoleInfoProto role = division.getInfo().getRoleInfoProto();
    long timeoutMillis = timeouts.max().toMillis();
    if (role.getRoleElapsedTimeMs() < timeoutMillis) {
      return false;
    }
    Set<PeerId> heard = new HashSet<>(List.of(self));
    for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
      if (follower.getLastRpcElapsedTimeMs() <= timeoutMillis) {
        heard.add(idOf(follower));
      }
    }
    return !Configurations.voters(division.getRaftConf()).isQuorum(heard::contains);
  }

  private static PeerId idOf(ServerRpcProto follower) {
    return new PeerId(follower.getId().getId().toStringUtf8());
  }
}
