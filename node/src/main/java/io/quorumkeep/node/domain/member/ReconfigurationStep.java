// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a leader does next so that the Raft configuration follows the decisions about members. One
 * thing at a time.
 */
public sealed interface ReconfigurationStep {
  /** There is nothing to do. */
  record Nothing() implements ReconfigurationStep {}

  /**
   * Something is to be done, but not now.
   *
   * @param why a full sentence
   */
  record Wait(String why) implements ReconfigurationStep {}

  /** The Raft configuration is to change. */
  record Reconfigure(List<RaftPeerSlot> seats) implements ReconfigurationStep {
    public Reconfigure {
      seats = List.copyOf(seats);
    }
  }

  /**
   * A node is to come in.
   *
   * @param listener whether it never votes
   */
  record Invite(String name, boolean listener) implements ReconfigurationStep {}

  /** A member has reached a state, which is to be recorded. */
  record Settle(String member, MemberState reached) implements ReconfigurationStep {}

  /** The leader itself is to leave, so another one must go on. */
  record HandOver() implements ReconfigurationStep {}

  /** Finds the next step. Who comes in does so before anybody leaves. */
  static ReconfigurationStep of(Membership membership, LeaderView visibility) {
    List<ReconfigurationStep> steps = new ArrayList<>();
    List<ReconfigurationStep> ofLeaving = new ArrayList<>();
    for (Map.Entry<String, Member> each : membership.members().entrySet()) {
      boolean leaves = each.getValue().state() == MemberState.LEAVING;
      (leaves ? ofLeaving : steps).add(of(each.getKey(), each.getValue(), membership, visibility));
    }
    steps.addAll(ofLeaving);
    return steps.stream()
        .filter(step -> !(step instanceof Nothing || step instanceof Wait))
        .findFirst()
        .or(() -> steps.stream().filter(Wait.class::isInstance).findFirst())
        .orElseGet(Nothing::new);
  }

  private static ReconfigurationStep of(
      String name, Member member, Membership membership, LeaderView visibility) {
    return switch (member.state()) {
      case INVITED, REMOVED -> new Nothing();
      case JOINING -> joining(name, member, visibility);
      case ACTIVE -> active(name, member, membership, visibility);
      case LEAVING -> leaving(name, visibility);
    };
  }

  private static ReconfigurationStep joining(String name, Member member, LeaderView visibility) {
    if (!visibility.present().contains(name)) {
      return new Wait(name + " is expected to join, but is not responding");
    }
    if (!visibility.has(name)) {
      return visibility.change(visibility.with(seat(name, member, false)));
    }
    return visibility.ready().contains(name)
        ? new Settle(name, MemberState.ACTIVE)
        : new Wait(name + " has not caught up on the log and the secrets yet");
  }

  private static ReconfigurationStep active(
      String name, Member member, Membership membership, LeaderView visibility) {
    boolean votes = visibility.votes(name);
    if (hasMoved(name, member, visibility)) {
      return visibility.change(visibility.with(seat(name, member, votes)));
    }
    if (!votes
        && visibility.isReadyToVote(name, member)
        && isWanted(member, membership, visibility)) {
      return visibility.change(visibility.with(seat(name, member, true)));
    }
    boolean isSettled = votes || member.listener();
    return isSettled && visibility.has(member.replaces())
        ? leave(member.replaces(), membership)
        : new Nothing();
  }

  private static boolean hasMoved(String name, Member member, LeaderView visibility) {
    return !member.contact().equals(Contact.NONE)
        && visibility.has(name)
        && !visibility.seats().contains(seat(name, member, visibility.votes(name)));
  }

  /**
   * An even number of votes would need more of them, and bear no more failures. Who is to leave
   * does not count, so that another votes before that.
   */
  private static boolean isWanted(Member member, Membership membership, LeaderView visibility) {
    // An initial member is not in the membership until it has reported its address.
    long staying =
        visibility.seats().stream()
            .map(RaftPeerSlot::name)
            .filter(visibility::votes)
            .map(name -> membership.members().get(name))
            .filter(voter -> voter == null || voter.state() != MemberState.LEAVING)
            .count();
    long candidates =
        membership.members().entrySet().stream()
            .filter(each -> !visibility.votes(each.getKey()))
            .filter(each -> visibility.isReadyToVote(each.getKey(), each.getValue()))
            .count();
    long most = staying + candidates;
    long odd = most - (most + 1) % 2;
    return odd > staying || visibility.votes(member.replaces());
  }

  private static ReconfigurationStep leave(String name, Membership membership) {
    Member replaced = membership.members().get(name);
    return replaced != null && replaced.state() == MemberState.ACTIVE
        ? new Settle(name, MemberState.LEAVING)
        : new Nothing();
  }

  private static ReconfigurationStep leaving(String name, LeaderView visibility) {
    if (!visibility.has(name)) {
      return new Settle(name, MemberState.REMOVED);
    }
    return name.equals(visibility.self())
        ? new HandOver()
        : visibility.change(visibility.without(name));
  }

  private static RaftPeerSlot seat(String name, Member member, boolean votes) {
    Contact contact = member.contact();
    return new RaftPeerSlot(name, contact.peerAddress(), contact.clientAddress(), votes);
  }
}
