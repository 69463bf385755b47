// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import java.util.List;

/**
 * What a member considers before it campaigns.
 *
 * @param inForce the last committed configuration and all later ones; empty if it knows none
 * @param hasIntactDisk whether it has recovered from any loss of its disk
 * @param logIsSettled whether no snapshot and no overwrite of entries is waiting for the disk
 * @param firstElectionDue whether all members of a new cluster may vote
 */
public record Candidacy(
    PeerId self,
    List<Voters> inForce,
    LogPosition last,
    boolean hasIntactDisk,
    boolean logIsSettled,
    boolean firstElectionDue) {

  /**
   * A voter that is being promoted or removed may have the newest log, and then only it can win. So
   * a vote in any configuration that may be in force is enough (section 4.2.2).
   */
  public boolean mayCampaign() {
    return hasIntactDisk
        && logIsSettled
        && (firstElectionDue || !last.equals(LogPosition.NONE))
        && inForce.stream().anyMatch(voters -> voters.contains(self));
  }

  /** Begins a round, which needs a quorum of the latest configuration. */
  public VoteCount round(long term, boolean preVote) {
    return new VoteCount(
        new VoteRequest(self, term, last, preVote), inForce.get(inForce.size() - 1));
  }
}
