// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.policy.BuiltInRoles;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.KnownCallers;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.policy.UnmatchedGrants;
import io.quorumkeep.node.domain.trust.SeenApprover;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The part of the production check that looks at the grants.
 *
 * @param grants those that have not expired
 */
record GrantCheck(List<Grant> grants, KnownCallers callers, Predicate<KeyName> exists) {
  private static final int MAX_ADMINISTRATORS = 3;

  /** Whether two different people can approve, as far as grants and revocations show that. */
  boolean hasTwoApprovers(Predicate<String> isShutOut) {
    List<PrincipalPattern> approvers = approvers();
    return approvers.stream().anyMatch(each -> each.isGroup() || each.isPrefix())
        || approvers.stream().filter(each -> !isShutOut.test(each.text())).count() > 1;
  }

  boolean mayApprove(SeenApprover seen) {
    Predicate<PrincipalPattern> covers =
        each -> each.covers(seen.principal(), seen.login().account());
    return approvers().stream().anyMatch(covers) && deniedApprovals().noneMatch(covers);
  }

  private List<PrincipalPattern> approvers() {
    return grants.stream()
        .filter(grant ->
            allowsEverywhere(grant) && grant.permissions().contains(Permission.APPROVE_PROPOSAL))
        .map(Grant::principal)
        .filter(principal ->
            callers.whyNobodyMatches(principal).isEmpty() && !isDeniedApprovals(principal))
        .distinct()
        .toList();
  }

  private boolean isDeniedApprovals(PrincipalPattern approver) {
    return deniedApprovals()
        .anyMatch(denied ->
            denied.equals(approver)
                || (denied.isPrefix()
                    && approver.text().startsWith(denied.text().replace("*", ""))));
  }

  private Stream<PrincipalPattern> deniedApprovals() {
    return grants.stream()
        .filter(grant ->
            grant.effect() == GrantEffect.DENY
                && grant.resource().equals(ResourcePattern.EVERYTHING)
                && grant.permissions().contains(Permission.APPROVE_PROPOSAL))
        .map(Grant::principal);
  }

  List<Finding> wide() {
    boolean areFew =
        grants.stream()
                .filter(each -> isAdministrator(each) || each.id().equals(Grant.BOOTSTRAP_ADMIN))
                .map(Grant::principal)
                .distinct()
                .count()
            <= MAX_ADMINISTRATORS;
    List<Finding> gaps = new ArrayList<>();
    for (Grant grant : grants) {
      boolean usesKeys =
          grant.permissions().stream()
              .anyMatch(each -> each != Permission.GET_PUBLIC_KEY && KeyUseKind.of(each) != null);
      String who = grant.principal().text();
      if (grant.effect() == GrantEffect.ALLOW
          && grant.principal().isPrefix()
          && grant.permissions().contains(Permission.CREATE_GRANT)) {
        gaps.add(
            Finding.gap(
                Safeguard.WIDE_GRANTS, grant.id(), "anyone in " + who + " can create grants"));
      } else if (allowsEverywhere(grant)
          && usesKeys
          && !grant.id().equals(Grant.BOOTSTRAP_ADMIN)
          && !(areFew && isAdministrator(grant))) {
        gaps.add(Finding.gap(Safeguard.WIDE_GRANTS, grant.id(), who + " can use every key"));
      }
    }
    return gaps;
  }

  List<Finding> unmatched() {
    List<Finding> gaps = new ArrayList<>();
    for (Grant grant : grants) {
      List<String> reasons = UnmatchedGrants.reasons(grant, callers, exists);
      if (!reasons.isEmpty()) {
        gaps.add(Finding.gap(Safeguard.UNMATCHED_GRANTS, grant.id(), String.join("; ", reasons)));
      }
    }
    return gaps;
  }

  /** A group does not count, because the cluster does not know its size. */
  private static boolean isAdministrator(Grant grant) {
    return allowsEverywhere(grant)
        && grant.role().equals(BuiltInRoles.ADMINISTRATOR)
        && !grant.principal().isGroup()
        && !grant.principal().isPrefix();
  }

  private static boolean allowsEverywhere(Grant grant) {
    return grant.effect() == GrantEffect.ALLOW
        && grant.resource().equals(ResourcePattern.EVERYTHING);
  }
}
