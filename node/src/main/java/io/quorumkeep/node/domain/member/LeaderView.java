// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a leader sees of the cluster.
 *
 * @param self the leader
 * @param seats the Raft configuration
 * @param present who answers at the moment; the leader too
 * @param ready who has had all that the leader has for a while; the leader too
 */
public record LeaderView(
    String self, List<RaftPeerSlot> seats, SortedSet<String> present, SortedSet<String> ready) {
  public LeaderView {
    seats = List.copyOf(seats);
    present = Collections.unmodifiableSortedSet(new TreeSet<>(present));
    ready = Collections.unmodifiableSortedSet(new TreeSet<>(ready));
  }

  public List<String> voters() {
    return seats.stream().filter(RaftPeerSlot::votes).map(RaftPeerSlot::name).toList();
  }

  boolean has(String name) {
    return seats.stream().anyMatch(seat -> seat.name().equals(name));
  }

  boolean votes(String name) {
    return seats.stream().anyMatch(seat -> seat.votes() && seat.name().equals(name));
  }

  boolean isReadyToVote(String name, Member member) {
    return has(name) && member.canVote() && ready.contains(name);
  }

  List<RaftPeerSlot> without(String name) {
    return seats.stream().filter(seat -> !seat.name().equals(name)).toList();
  }

  List<RaftPeerSlot> with(RaftPeerSlot changed) {
    List<RaftPeerSlot> next = new ArrayList<>(without(changed.name()));
    next.add(changed);
    return next;
  }

  /**
   * To another configuration, if more than half of those who would vote answer now. Otherwise the
   * log would stand still before the change is committed.
   */
  ReconfigurationStep change(List<RaftPeerSlot> next) {
    List<RaftPeerSlot> voters = next.stream().filter(RaftPeerSlot::votes).toList();
    long here = voters.stream().filter(voter -> present.contains(voter.name())).count();
    return here > voters.size() / 2
        ? new ReconfigurationStep.Reconfigure(next)
        : new ReconfigurationStep.Wait("too few of the resulting voters are responding");
  }
}
