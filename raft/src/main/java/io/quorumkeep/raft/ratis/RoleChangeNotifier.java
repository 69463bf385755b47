// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.ReplicatedStateMachine.Role;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the state machine of this node's Raft role, once per change and in order.
 *
 * <p>Ratis's callbacks come from several threads and may overtake each other: "ready to lead" can
 * arrive after "no longer the leader". So a callback is only a reason to look.
 */
final class RoleChangeNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(RoleChangeNotifier.class);

  private final ReplicatedStateMachine stateMachine;

  @GuardedBy("this")
  private @Nullable Role role;

  @GuardedBy("this")
  private long term;

  RoleChangeNotifier(ReplicatedStateMachine stateMachine) {
    this.stateMachine = stateMachine;
  }

  /** Reports the role that the division has now, if it is new. */
  synchronized void poll(DivisionInfo division) {
    long now = division.getCurrentTerm();
    if (division.isLeaderReady()) {
      report(Role.LEADER, now, "this node is the leader");
    } else if (division.isLeader()) {
      report(Role.FOLLOWER, now, "this node was elected and is becoming the leader");
    } else {
      RaftPeerId leader = division.getLeaderId();
      report(Role.FOLLOWER, now, leader == null ? "no leader is known" : leader + " leads");
    }
  }

  /** The division says that it has just ceased to lead, and may not know it itself yet. */
  synchronized void lost(DivisionInfo division) {
    report(Role.FOLLOWER, division.getCurrentTerm(), "this node is no longer the leader");
  }

  @GuardedBy("this")
  private void report(Role newRole, long newTerm, String inWords) {
    if (newRole != role || newTerm != term) {
      LOG.info("{}, in term {}", inWords, newTerm);
      role = newRole;
      term = newTerm;
      stateMachine.role(newRole, newTerm);
    }
  }
}
