// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.KnownCallers;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.policy.UnmatchedGrants;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The part of the production check that looks at the grants.
 *
 * @param grants those that have not expired
 */
record GrantCheck(List<Grant> grants, KnownCallers callers, Predicate<KeyName> exists) {
  /** Whether two different people can approve, as far as the grants show that. */
  boolean hasTwoApprovers() {
    List<PrincipalPattern> approvers =
        grants.stream()
            .filter(
                grant ->
                    allowsEverywhere(grant)
                        && grant.permissions().contains(Permission.APPROVE_PROPOSAL))
            .map(Grant::principal)
            .filter(principal -> callers.whyNobodyMatches(principal).isEmpty())
            .distinct()
            .toList();
    return approvers.size() > 1
        || approvers.stream().anyMatch(each -> each.isGroup() || each.isPrefix());
  }

  List<Finding> wide() {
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
      } else if (allowsEverywhere(grant) && usesKeys && !grant.id().equals(Grant.BOOTSTRAP_ADMIN)) {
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

  private static boolean allowsEverywhere(Grant grant) {
    return grant.effect() == GrantEffect.ALLOW
        && grant.resource().equals(ResourcePattern.EVERYTHING);
  }
}
