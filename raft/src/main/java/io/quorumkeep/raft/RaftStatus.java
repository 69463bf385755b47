// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows of the cluster at one moment.
 *
 * @param self this node
 * @param leader the leader of {@code term}, or null while there is none
 * @param term the current election epoch
 * @param commitIndex the last index known to be committed
 * @param appliedIndex the last index applied here
 * @param members everybody, in the order of their names
 * @param promoting the voters that only the new half of a joint configuration has
 */
public record RaftStatus(
    PeerId self,
    @Nullable PeerId leader,
    long term,
    long commitIndex,
    long appliedIndex,
    List<Peer> members,
    List<PeerId> promoting) {
  public RaftStatus {
    members = List.copyOf(members);
    promoting = List.copyOf(promoting);
  }

  /** While no member is being promoted. */
  public RaftStatus(
      PeerId self,
      @Nullable PeerId leader,
      long term,
      long commitIndex,
      long appliedIndex,
      List<Peer> members) {
    this(self, leader, term, commitIndex, appliedIndex, members, List.of());
  }

  /**
   * Whether a member's vote can make up for a failed voter. During its promotion, the cluster still
   * needs a majority of the earlier voters.
   */
  public boolean isSettledVoter(Peer member) {
    return member.voter() && !promoting.contains(member.id());
  }

  public boolean isLeader() {
    return self.equals(leader);
  }
}
