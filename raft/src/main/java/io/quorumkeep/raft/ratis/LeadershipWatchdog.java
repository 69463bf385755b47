// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.config.ElectionTimeouts;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader step down that has lost the majority, or that does not begin to serve.
 *
 * <p>Ratis looks for a lost majority only when its leader has had nothing to do for an election
 * timeout. One that keeps getting proposals stays leader, and they all wait. Runs every half of the
 * shorter election timeout, and acts when two looks in a row agree, since a process that was paused
 * finds all answers late at the first.
 *
 * <p>A new leader serves when it has applied what was committed before. If applying hangs it never
 * does, and its heartbeats keep others from being elected.
 */
final class LeadershipWatchdog implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipWatchdog.class);

  /** Five election timeouts, far more than one entry takes to be applied. */
  private static final int MAX_STUCK_POLLS = 10;

  private final RaftServer.Division division;
  private final LeaderStepDown stepDown;
  private final ElectionTimeouts timeouts;
  private boolean wasAlone;
  private long appliedIndex;
  private int stuckPolls;

  LeadershipWatchdog(
      RaftServer.Division division, LeaderStepDown stepDown, ElectionTimeouts timeouts) {
    this.division = division;
    this.stepDown = stepDown;
    this.timeouts = timeouts;
  }

  @Override
  public void run() {
    try {
      boolean alone = division.getInfo().isLeader() && isAlone();
      if (alone && wasAlone) {
        LOG.warn("{} has not heard from a majority and is stepping down", division.getId());
        var unused = stepDown.stepDown(timeouts.max());
      } else if (isStuck()) {
        LOG.error(
            "{} was elected but has applied nothing after entry {}, and is stepping down."
                + " Restart it if this persists.",
            division.getId(),
            appliedIndex);
        stuckPolls = 0;
        var unused = stepDown.stepDown(timeouts.max());
      }
      wasAlone = alone;
    } catch (RuntimeException e) {
      LOG.warn("cannot tell whether {} is still the leader", division.getId(), e);
    }
  }

  private boolean isStuck() {
    DivisionInfo info = division.getInfo();
    boolean waits =
        info.isLeader() && !info.isLeaderReady() && info.getLastAppliedIndex() == appliedIndex;
    appliedIndex = info.getLastAppliedIndex();
    stuckPolls = waits ? stuckPolls + 1 : 0;
    return stuckPolls > MAX_STUCK_POLLS;
  }

  private boolean isAlone() {
    RoleInfoProto role = division.getInfo().getRoleInfoProto();
    long timeoutMillis = timeouts.max().toMillis();
    if (!role.hasLeaderInfo() || role.getRoleElapsedTimeMs() < timeoutMillis) {
      return false;
    }
    Set<RaftPeerId> heard = new HashSet<>();
    heard.add(division.getId());
    for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
      if (follower.getLastRpcElapsedTimeMs() <= timeoutMillis) {
        heard.add(RaftPeerId.valueOf(follower.getId().getId()));
      }
    }
    RaftConfiguration configuration = division.getRaftConf();
    return !isMajority(heard, configuration.getCurrentPeers())
        || !isMajority(heard, configuration.getPreviousPeers());
  }

  /** Of nobody, everybody is a majority. */
  private static boolean isMajority(Set<RaftPeerId> heard, Collection<RaftPeer> voters) {
    long present = voters.stream().filter(voter -> heard.contains(voter.getId())).count();
    return voters.isEmpty() || present > voters.size() / 2;
  }
}
