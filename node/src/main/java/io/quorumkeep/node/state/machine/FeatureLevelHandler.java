// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.policy.BuiltInRoles;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.policy.Role;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Changes the feature level. Whoever may do everything before may do everything afterwards: grants
 * of all permissions on everything get those that came with the new level.
 */
final class FeatureLevelHandler {
  /** The events of one record are numbered in a byte, and the roles need a few. */
  private static final int GRANTS_PER_RECORD = 120;

  private final WorkingState state;
  private final EntryWriteSet writes;

  FeatureLevelHandler(WorkingState state, EntryWriteSet writes) {
    this.state = state;
    this.writes = writes;
  }

  /** Whether grants may change with the level, so that it needs an audit record. */
  static boolean concernsGrants(Features before, Features after) {
    return after.level() != before.level()
        && Feature.GROWING_GRANTS.isEnabledAt(after.featureLevel());
  }

  /**
   * Changes the level.
   *
   * @param sequence of the audit record
   * @param anotherRecord writes a record for the grants that do not fit into that one
   * @return how many events the first record has
   */
  int change(long sequence, Features next, LongSupplier anotherRecord) {
    Features before = state.features();
    writes.cluster().put(next);
    if (!concernsGrants(before, next)) {
      return 0;
    }
    List<Grant> growing =
        state.grants().all().stream()
            .filter(grant ->
                grant.effect() == GrantEffect.ALLOW
                    || Feature.GROWING_DENIES.isEnabledAt(next.featureLevel()))
            .filter(grant -> isOfEverything(grant, before.featureLevel()))
            .toList();
    // Builds that know only lower levels write one record.
    int perRecord =
        Feature.SPLIT_LEVEL_RECORDS.isEnabledAt(next.featureLevel())
            ? GRANTS_PER_RECORD
            : Integer.MAX_VALUE;
    int events = extend(growing.stream().limit(perRecord).toList(), sequence, next.level());
    for (Role role : BuiltInRoles.toStore(state.grants().roles(), before.level(), next.level())) {
      writes
          .grants()
          .evolve(sequence, events++, new PolicyEvent.RoleDefined(role, writes.now(), sequence));
    }
    for (int from = perRecord; from < growing.size(); from += perRecord) {
      List<Grant> part = growing.subList(from, Math.min(growing.size(), from + perRecord));
      var unused = extend(part, anotherRecord.getAsLong(), next.level());
    }
    return events;
  }

  /** Returns how many events that took. */
  private int extend(List<Grant> grants, long sequence, int level) {
    int events = 0;
    for (Grant grant : grants) {
      Grant extended = grant.withPermissions(Permission.upTo(level), sequence);
      writes
          .grants()
          .evolve(sequence, events++, new PolicyEvent.GrantRevoked(grant.id(), writes.now()));
      writes.grants().evolve(sequence, events++, new PolicyEvent.GrantCreated(extended));
    }
    return events;
  }

  private static boolean isOfEverything(Grant grant, int level) {
    return grant.role().isEmpty()
        && grant.resource().equals(ResourcePattern.EVERYTHING)
        && grant.permissions().containsAll(Permission.OF_THE_FIRST_LEVEL)
        && (!Feature.GROWING_GRANTS.isEnabledAt(level)
            || grant.permissions().containsAll(Permission.upTo(level)));
  }
}
