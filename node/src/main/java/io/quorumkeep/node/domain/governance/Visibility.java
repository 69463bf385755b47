// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.governance;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.policy.RoleSet;

/**
 * Which of the results of a permitted read a caller may see. A deny of one key does not refuse the
 * caller the list that the key is in; the key is missing from the list.
 *
 * <p>Denies, and proposals to take one back, cannot be hidden by a deny: else nobody could find out
 * what stands in the caller's way, or agree to its end.
 *
 * @param grants as they were when the caller asked
 */
public record Visibility(GrantSet grants, Principal principal, int featureLevel) {
  private static final String EVERYTHING = ResourcePattern.EVERYTHING.text();

  /** By the rules of the first feature level. */
  public Visibility(GrantSet grants, Principal principal) {
    this(grants, principal, Feature.FIRST_LEVEL);
  }

  /** Whether the caller may read, even if only the parts that cannot be hidden. */
  public boolean mayRead(Permission permission, String resource) {
    if (permission == Permission.LOG_IN) {
      // Everybody may ask who they are.
      return true;
    }
    if (permission == Permission.LIST_KEYS && resource.equals(EVERYTHING)) {
      // That is the list of namespaces, which shows only those whose keys it may list.
      return !grants.allowedPatterns(principal, permission).isEmpty();
    }
    if (permission == Permission.LIST_PROPOSALS
        && Feature.SCOPED_PROPOSALS.isEnabledAt(featureLevel)
        && !grants.allowedPatterns(principal, permission).isEmpty()) {
      return true;
    }
    return (permission == Permission.LIST_GRANTS || permission == Permission.LIST_PROPOSALS)
        ? grants.allowWithoutDenies(principal, permission, resource)
        : grants.allow(principal, permission, resource);
  }

  /**
   * Whether the caller sees a key, or what belongs to it, where {@code permission} gives the caller
   * a list.
   */
  public boolean sees(Permission permission, KeyName key) {
    return grants.allow(principal, permission, key.toString());
  }

  /**
   * Whether a list of keys shows the caller this key, or any of those that begin as a pattern does.
   */
  public boolean lists(ResourcePattern keys) {
    return grants.allow(principal, Permission.LIST_KEYS, keys.text());
  }

  public boolean sees(Grant grant) {
    return grant.effect() == GrantEffect.DENY
        || grants.allow(principal, Permission.LIST_GRANTS, EVERYTHING);
  }

  public boolean sees(Proposal proposal) {
    String scope =
        Feature.SCOPED_PROPOSALS.isEnabledAt(featureLevel) ? proposal.action().scope() : EVERYTHING;
    return (proposal.action().endsDeny(grants)
            && grants.allowWithoutDenies(principal, Permission.LIST_PROPOSALS, EVERYTHING))
        || grants.allow(principal, Permission.LIST_PROPOSALS, EVERYTHING)
        || grants.allow(principal, Permission.LIST_PROPOSALS, scope);
  }

  /** A deny that hides the grants hides the custom roles too. */
  public RoleSet roles() {
    return grants.allow(principal, Permission.LIST_GRANTS, EVERYTHING)
        ? grants.roles()
        : grants.roles().builtIn();
  }
}
