// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shares out the grant table, so that no caller can fill it, and a deny has room when allows do
 * not.
 *
 * @param isAdministrator whether the caller may create grants on everything
 */
public record GrantQuota(int featureLevel, boolean isAdministrator) {
  /** The size of the table. The places beyond {@link GrantSet#MAX_GRANTS} are for denies. */
  public static final int MAX_WITH_DENIES = GrantSet.MAX_GRANTS + 2_000;

  /** How many allows, and how many denies, a caller who is no administrator may have created. */
  public static final int SHARE = 2_000;

  static final GrantQuota WITHOUT_SHARES =
      new GrantQuota(Feature.FIRST_LEVEL, /* isAdministrator= */ true);

  /** The last places for each effect, which only administrators get. */
  private static final int RESERVE = 1_000;

  public static GrantQuota of(int featureLevel, GrantSet grants, Principal caller) {
    return new GrantQuota(
        featureLevel,
        grants.allowWithoutDenies(
            caller, Permission.CREATE_GRANT, ResourcePattern.EVERYTHING.text()));
  }

  /**
   * Why there is no room for another grant; null if there is. An expired grant counts for no share.
   */
  @Nullable Rejection refusal(GrantSet grants, GrantEffect effect, Principal caller, Instant now) {
    int capacity =
        Feature.GRANT_QUOTAS.isEnabledAt(featureLevel) && effect == GrantEffect.DENY
            ? MAX_WITH_DENIES
            : GrantSet.MAX_GRANTS;
    if (grants.size() >= capacity) {
      return full("the cluster has reached its limit of " + capacity + " grants");
    }
    if (!Feature.GRANT_QUOTAS.isEnabledAt(featureLevel)
        || isAdministrator
        || grants.size() < SHARE) {
      return null;
    }
    List<Grant> living =
        grants.all().stream().filter(grant -> !grant.conditions().haveExpiredAt(now)).toList();
    if (living.size() >= capacity - RESERVE) {
      return full(
          "the cluster has "
              + living.size()
              + " grants; only a caller with create-grant on * can add more");
    }
    long own =
        living.stream()
            .filter(grant -> grant.effect() == effect && grant.creator().equals(caller.uri()))
            .count();
    return own >= SHARE
        ? full(
            "a caller without create-grant on * may have created at most "
                + SHARE
                + " such grants; revoke some")
        : null;
  }

  private static Rejection full(String why) {
    return new Rejection(RejectionReason.TOO_MANY_GRANTS, why);
  }
}
