// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.member;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All nodes that the cluster knows by name. The first members come in by themselves; all others
 * need an invitation.
 *
 * @param members by name
 * @param retired disks that must not come back, by the audit record with which each left
 */
public record Membership(SortedMap<String, Member> members, SortedMap<Long, String> retired) {
  public static final Membership EMPTY =
      new Membership(Collections.emptySortedMap(), Collections.emptySortedMap());

  /** One of the first members, which has been down since the cluster knows members by name. */
  private static final Member NEVER_HEARD =
      new Member(MemberState.ACTIVE, /* listener= */ false, "", Contact.NONE);

  /** Listeners too. Each costs the leader a copy of the log. */
  public static final int MAX_MEMBERS = 32;

  /** The oldest are forgotten first. */
  private static final int MAX_RETIRED = 1_000;

  public Membership {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    retired = Collections.unmodifiableSortedMap(new TreeMap<>(retired));
  }

  /** What came of a wish: why not, or how it is afterwards. */
  public record Change(@Nullable Rejection rejection, Membership after) {}

  /**
   * Lets a node come in.
   *
   * @param replaces the member that it is for; empty for none
   * @param current who belongs to the cluster now
   */
  public Change invite(String name, boolean listener, String replaces, List<String> current) {
    if (current.contains(name) || members.containsKey(name)) {
      return refused(RejectionReason.MEMBER_EXISTS, name + " is already a member of the cluster");
    }
    if (!replaces.isEmpty() && !current.contains(replaces)) {
      return refused(RejectionReason.MEMBER_NOT_FOUND, "no member is named " + replaces);
    }
    if (Math.max(members.size(), current.size()) >= MAX_MEMBERS) {
      return refused(
          RejectionReason.TOO_MANY_MEMBERS,
          "a cluster may have at most " + MAX_MEMBERS + " members");
    }
    Change invited =
        accepted(name, new Member(MemberState.INVITED, listener, replaces, Contact.NONE));
    return replaces.isEmpty() || members.containsKey(replaces)
        ? invited
        : invited.after().accepted(replaces, NEVER_HEARD);
  }

  /**
   * Has a member leave.
   *
   * @param current who belongs to the cluster now
   */
  public Change dismiss(String name, List<String> current) {
    Member known = members.get(name);
    if (known == null && !current.contains(name)) {
      return refused(RejectionReason.MEMBER_NOT_FOUND, "no member is named " + name);
    }
    if (current.stream().noneMatch(other -> !other.equals(name) && canVote(other))) {
      return refused(RejectionReason.LAST_MEMBER, "no other voter would be left");
    }
    return accepted(name, (known == null ? NEVER_HEARD : known).in(MemberState.LEAVING));
  }

  /**
   * A node says how it is reached, at its start.
   *
   * @param isMember whether it belongs to the cluster already
   * @param sequence of the audit record, if there is one
   */
  public Change enter(String name, Contact contact, boolean isMember, long sequence) {
    Member known = members.get(name);
    if (retired.containsValue(contact.disk())) {
      return refused(
          RejectionReason.MEMBER_REMOVED,
          "the data directory belongs to a node that left the cluster");
    }
    if (known == null && isMember) {
      return accepted(name, NEVER_HEARD.at(contact));
    }
    if (known == null) {
      return refused(
          RejectionReason.MEMBER_NOT_INVITED,
          "an administrator must allow it first: quorumkeep cluster member add " + name);
    }
    String before = known.contact().disk();
    boolean isSame = before.isEmpty() || before.equals(contact.disk());
    if (known.state() == MemberState.LEAVING && !isSame) {
      return refused(
          RejectionReason.MEMBER_NOT_INVITED,
          name + " is leaving the cluster, and can rejoin afterward");
    }
    Member heard = known.at(contact);
    Change entered =
        accepted(
            name, known.state() == MemberState.INVITED ? heard.in(MemberState.JOINING) : heard);
    return isSame ? entered : new Change(null, entered.after().retire(sequence, before));
  }

  /**
   * The leader has done what was next for a member.
   *
   * @param reached the state that the member is in now
   * @param sequence of the audit record
   */
  public Change settle(String name, MemberState reached, long sequence) {
    Member known = members.get(name);
    if (known == null && reached == MemberState.LEAVING) {
      return accepted(name, NEVER_HEARD.in(reached));
    }
    if (known == null || known.state().number() >= reached.number()) {
      return refused(
          RejectionReason.MEMBER_NOT_FOUND, name + " is not transitioning to that state");
    }
    if (reached != MemberState.REMOVED) {
      return accepted(name, known.in(reached));
    }
    SortedMap<String, Member> others = new TreeMap<>(members);
    others.remove(name);
    others.replaceAll((other, member) -> member.without(name));
    Membership after = new Membership(others, retired);
    String disk = known.contact().disk();
    return new Change(null, disk.isEmpty() ? after : after.retire(sequence, disk));
  }

  /** What a node last reported about itself; {@link Contact#NONE} if nothing. */
  public Contact contact(String name) {
    return members.getOrDefault(name, NEVER_HEARD).contact();
  }

  /** One of the first members votes, also before it was heard of. */
  public boolean canVote(String name) {
    Member known = members.get(name);
    return known == null || known.canVote();
  }

  private Membership retire(long sequence, String disk) {
    SortedMap<Long, String> next = new TreeMap<>(retired);
    next.put(sequence, disk);
    if (next.size() > MAX_RETIRED) {
      next.remove(next.firstKey());
    }
    return new Membership(members, next);
  }

  private Change accepted(String name, Member member) {
    SortedMap<String, Member> next = new TreeMap<>(members);
    next.put(name, member);
    return new Change(null, new Membership(next, retired));
  }

  private Change refused(RejectionReason reason, String why) {
    return new Change(new Rejection(reason, why), this);
  }
}
