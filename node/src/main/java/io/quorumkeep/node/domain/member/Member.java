// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

/**
 * A node, as the cluster knows it.
 *
 * @param listener whether it never votes
 * @param replaces the member that leaves as soon as this one is active; empty for none
 * @param contact what the node said of itself; {@link Contact#NONE} until it was heard of
 */
public record Member(MemberState state, boolean listener, String replaces, Contact contact) {

  /** Whether it counts for quorums, or will. */
  boolean canVote() {
    return state == MemberState.ACTIVE && !listener;
  }

  Member in(MemberState next) {
    return new Member(next, listener, replaces, contact);
  }

  /** One that was replaced may come in again. It must not have to leave again then. */
  Member without(String replaced) {
    return replaces.equals(replaced) ? new Member(state, listener, "", contact) : this;
  }

  Member at(Contact next) {
    return new Member(state, listener, replaces, next);
  }
}
