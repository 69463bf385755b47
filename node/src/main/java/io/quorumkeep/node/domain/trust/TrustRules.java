// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.member.Member;
import io.quorumkeep.node.domain.member.MemberState;
import io.quorumkeep.node.domain.member.Membership;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides retirements. They are permanent, so none may lock out its caller or stop the cluster. */
public record TrustRules(TrustedKeySet keys, Retirements retired, Membership membership) {
  public static final int MAX_RETIREMENTS = 20_000;
  public static final int MAX_BY_ONE = 5_000;

  /** The nodes that have files to report. */
  public static List<String> nodesOf(Membership membership) {
    return membership.members().entrySet().stream()
        .filter(each ->
            each.getValue().state() != MemberState.INVITED
                && each.getValue().state() != MemberState.REMOVED)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Null if an earlier retirement covers it. */
  public @Nullable Retirement decide(TrustCommand command, Principal by, Instant now) {
    Retirement earlier = retired.find(command.id());
    Instant before = command.issuedBefore();
    if (before != null) {
      // The store has milliseconds, and certificates have seconds.
      before = Instant.ofEpochMilli(before.plusNanos(999_999).toEpochMilli());
    }
    if (earlier != null
        && (before == null || !before.isAfter(Objects.requireNonNull(earlier.issuedBefore())))) {
      return null;
    }
    return new Retirement(
        command.principal().isEmpty() ? keys.kindOf(command.fingerprint()) : TrustKind.CERTIFICATE,
        command.fingerprint(),
        command.principal(),
        before,
        now,
        by);
  }

  /** Why a caller may not ask for it; null if it may. */
  public @Nullable Rejection refusal(Retirement wanted, Origin caller, List<String> running) {
    Instant before = wanted.issuedBefore();
    if (before != null && before.isAfter(wanted.at())) {
      return new Rejection(
          RejectionReason.INVALID_ARGUMENT,
          "issued_before is in the future, so it would also revoke the replacement");
    }
    TrustKind known = keys.kindOf(wanted.fingerprint());
    if (wanted.kind() == TrustKind.CERTIFICATE && known != TrustKind.UNKNOWN) {
      return new Rejection(
          RejectionReason.INVALID_ARGUMENT,
          "this fingerprint is that of the " + known.text() + "; retire it instead");
    }
    Retirements after = retired.with(wanted);
    if (after.revokes(caller)) {
      return refused("it would revoke your own certificate; ask with the new one");
    }
    List<String> below =
        keys.issuedBy(wanted.fingerprint()).stream()
            .filter(ca -> retired.find(ca) == null)
            .toList();
    if (!below.isEmpty()) {
      return refused(
          "members also trust CAs below this one; first retire " + String.join(", ", below));
    }
    List<Retirement> all = after.all();
    // A CA can always be retired, which ends all of its certificates.
    if (known == TrustKind.UNKNOWN
        && retired.find(wanted.id()) == null
        && (all.size() > MAX_RETIREMENTS
            || all.stream().filter(each -> each.by().equals(wanted.by())).count() > MAX_BY_ONE)) {
      return refused(
          "a caller may make "
              + MAX_BY_ONE
              + " revocations, and all together "
              + MAX_RETIREMENTS
              + "; deny the principal, or replace the CA");
    }
    return quorumRefusal(wanted, after, running);
  }

  private @Nullable Rejection quorumRefusal(
      Retirement wanted, Retirements after, List<String> running) {
    List<String> voters =
        nodesOf(membership).stream()
            .filter(node -> {
              Member member = Objects.requireNonNull(membership.members().get(node));
              return member.state() != MemberState.JOINING && !member.listener();
            })
            .toList();
    List<String> needing = new ArrayList<>(voters);
    boolean stopsOne =
        keys.members().stream()
            .anyMatch(each -> each.isStoppedBy(after) && !each.isStoppedBy(retired));
    keys.members().stream()
        .filter(each -> !each.isStoppedBy(after) && (!stopsOne || running.contains(each.node())))
        .forEach(each -> needing.remove(each.node()));
    boolean concernsMembers =
        wanted.kind() != TrustKind.CERTIFICATE || wanted.needsNewEpoch() || stopsOne;
    return concernsMembers && !needing.isEmpty() && 2 * needing.size() >= voters.size()
        ? refused(
            "the cluster would lose its quorum; first start, or install the replacement on, "
                + String.join(", ", needing))
        : null;
  }

  private static Rejection refused(String why) {
    return new Rejection(RejectionReason.RETIREMENT_REFUSED, why);
  }
}
