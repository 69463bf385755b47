// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
 * @param demoting the voters that only its old half has
 */
public record RaftStatus(
    PeerId self,
    @Nullable PeerId leader,
    long term,
    long commitIndex,
    long appliedIndex,
    List<Peer> members,
    List<PeerId> promoting,
    List<PeerId> demoting) {
  public RaftStatus {
    members = List.copyOf(members);
    promoting = List.copyOf(promoting);
    demoting = List.copyOf(demoting);
  }

  /** While no member is losing its vote. */
  public RaftStatus(
      PeerId self,
      @Nullable PeerId leader,
      long term,
      long commitIndex,
      long appliedIndex,
      List<Peer> members,
      List<PeerId> promoting) {
    this(self, leader, term, commitIndex, appliedIndex, members, promoting, List.of());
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

  /**
   * Whether these nodes are a majority of the voters, and during a change, of those both before and
   * after it.
   */
  public boolean isQuorum(Predicate<PeerId> nodes) {
    return Stream.of(promoting, demoting)
        .map(absent ->
            members.stream()
                .filter(Peer::voter)
                .map(Peer::id)
                .filter(id -> !absent.contains(id))
                .toList())
        .allMatch(half -> 2 * half.stream().filter(nodes).count() > half.size());
  }

  public boolean isLeader() {
    return self.equals(leader);
  }
}
