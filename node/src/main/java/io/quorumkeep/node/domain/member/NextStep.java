// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a leader does next so that the configuration of the log follows the decisions about members.
 * One thing at a time.
 */
public sealed interface NextStep {
  /** There is nothing to do. */
  record Nothing() implements NextStep {}

  /**
   * Something is to be done, but not now.
   *
   * @param why a full sentence
   */
  record Wait(String why) implements NextStep {}

  /** The configuration of the log is to change. */
  record Reconfigure(List<Seat> seats) implements NextStep {
    public Reconfigure {
      seats = List.copyOf(seats);
    }
  }

  /**
   * A node is to come in.
   *
   * @param listener whether it never votes
   */
  record Invite(String name, boolean listener) implements NextStep {}

  /** A member has reached a state, which is to be recorded. */
  record Settle(String member, MemberState reached) implements NextStep {}

  /** The leader itself is to leave, so another one must go on. */
  record HandOver() implements NextStep {}

  /** Finds the next step. Who comes in does so before anybody leaves. */
  static NextStep of(Membership membership, LeaderView sight) {
    List<NextStep> steps = new ArrayList<>();
    List<NextStep> ofLeaving = new ArrayList<>();
    for (Map.Entry<String, Member> each : membership.members().entrySet()) {
      boolean leaves = each.getValue().state() == MemberState.LEAVING;
      (leaves ? ofLeaving : steps).add(of(each.getKey(), each.getValue(), membership, sight));
    }
    steps.addAll(ofLeaving);
    return steps.stream()
        .filter(step -> !(step instanceof Nothing || step instanceof Wait))
        .findFirst()
        .or(() -> steps.stream().filter(Wait.class::isInstance).findFirst())
        .orElseGet(Nothing::new);
  }

  private static NextStep of(String name, Member member, Membership membership, LeaderView sight) {
    return switch (member.state()) {
      case INVITED, REMOVED -> new Nothing();
      case JOINING -> joining(name, member, sight);
      case ACTIVE -> active(name, member, membership, sight);
      case LEAVING -> leaving(name, sight);
    };
  }

  private static NextStep joining(String name, Member member, LeaderView sight) {
    if (!sight.present().contains(name)) {
      return new Wait(name + " is expected to join, but is not responding");
    }
    if (!sight.has(name)) {
      return sight.change(sight.with(seat(name, member, false)));
    }
    return sight.ready().contains(name)
        ? new Settle(name, MemberState.ACTIVE)
        : new Wait(name + " has not caught up on the log and the secrets yet");
  }

  private static NextStep active(
      String name, Member member, Membership membership, LeaderView sight) {
    boolean votes = sight.votes(name);
    if (hasMoved(name, member, sight)) {
      return sight.change(sight.with(seat(name, member, votes)));
    }
    if (!votes && sight.isReadyToVote(name, member) && isWanted(member, membership, sight)) {
      return sight.change(sight.with(seat(name, member, true)));
    }
    boolean isSettled = votes || member.listener();
    return isSettled && sight.has(member.replaces())
        ? leave(member.replaces(), membership)
        : new Nothing();
  }

  private static boolean hasMoved(String name, Member member, LeaderView sight) {
    return !member.contact().equals(Contact.NONE)
        && sight.has(name)
        && !sight.seats().contains(seat(name, member, sight.votes(name)));
  }

  /**
   * An even number of votes would need more of them, and bear no more failures. Who is to leave
   * does not count, so that another votes before that.
   */
  private static boolean isWanted(Member member, Membership membership, LeaderView sight) {
    long staying =
        membership.members().entrySet().stream()
            .filter(each -> sight.votes(each.getKey()))
            .filter(each -> each.getValue().state() != MemberState.LEAVING)
            .count();
    long candidates =
        membership.members().entrySet().stream()
            .filter(each -> !sight.votes(each.getKey()))
            .filter(each -> sight.isReadyToVote(each.getKey(), each.getValue()))
            .count();
    long most = staying + candidates;
    long odd = most - (most + 1) % 2;
    return odd > staying || sight.votes(member.replaces());
  }

  private static NextStep leave(String name, Membership membership) {
    Member replaced = membership.members().get(name);
    return replaced != null && replaced.state() == MemberState.ACTIVE
        ? new Settle(name, MemberState.LEAVING)
        : new Nothing();
  }

  private static NextStep leaving(String name, LeaderView sight) {
    if (!sight.has(name)) {
      return new Settle(name, MemberState.REMOVED);
    }
    return name.equals(sight.self()) ? new HandOver() : sight.change(sight.without(name));
  }

  private static Seat seat(String name, Member member, boolean votes) {
    Contact contact = member.contact();
    return new Seat(name, contact.peerAddress(), contact.clientAddress(), votes);
  }
}
