// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.HaltPolicy;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Halts a member that Ratis has closed by itself, as it does after an exception in one of its
 * threads. It tells nobody, and the process would look well and never work again.
 */
final class ServerShutdownWatchdog implements Runnable {
  private final RaftServer.Division division;
  private final HaltPolicy haltPolicy;
  private volatile boolean closing;

  ServerShutdownWatchdog(RaftServer.Division division, HaltPolicy haltPolicy) {
    this.division = division;
    this.haltPolicy = haltPolicy;
  }

  /** From now on the end is no surprise. */
  void closing() {
    closing = true;
  }

  @Override
  public void run() {
    String problem = problem();
    if (!problem.isEmpty()) {
      haltPolicy.halt("being a member of the cluster", new IllegalStateException(problem));
    }
  }

  /** Why this member does nothing more; empty if it does. */
  String problem() {
    boolean ended =
        hasEnded(division.getRaftServer().getLifeCycleState())
            || hasEnded(division.getInfo().getLifeCycleState())
            || !division.getRaftLog().isOpened();
    return ended && !closing && !hasLeft()
        ? "its Raft server was closed after an error; restart this node"
        : "";
  }

  private static boolean hasEnded(LifeCycle.State state) {
    return LifeCycle.States.CLOSING_OR_CLOSED_OR_EXCEPTION.contains(state);
  }

  /** Ratis also closes a leader that has left the cluster. The others tell it what that means. */
  private boolean hasLeft() {
    RaftConfiguration members = division.getRaftConf();
    return !members.getAllPeers().isEmpty()
        && members.getPeer(division.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) == null;
  }
}
