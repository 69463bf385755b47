// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.policy.BuiltInRoles;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.policy.Role;

/**
 * Changes the feature level. Whoever may do everything before may do everything afterwards: grants
 * of all permissions on everything get those that came with the new level.
 */
final class FeatureLevelHandler {
  /** The level with which this rule came. Nothing of the kind happens at lower levels. */
  private static final int SINCE = 4;

  /** From this level on, whoever was denied everything stays so. */
  private static final int DENIES_SINCE = 16;

  /** The events of one command are numbered in a byte, and the roles need a few. */
  private static final int MAX_EVENTS = 240;

  private final WorkingState state;
  private final EntryWriteSet writes;

  FeatureLevelHandler(WorkingState state, EntryWriteSet writes) {
    this.state = state;
    this.writes = writes;
  }

  /** Whether grants may change with the level, so that it needs an audit record. */
  static boolean concernsGrants(Features before, Features after) {
    return after.level() != before.level() && after.level() >= SINCE;
  }

  /**
   * Changes the level.
   *
   * @param sequence of the audit record
   * @return how many events there were
   */
  int change(long sequence, Features next) {
    Features before = state.features();
    writes.cluster().put(next);
    if (!concernsGrants(before, next)) {
      return 0;
    }
    int events = 0;
    for (Grant grant : state.grants().all()) {
      boolean grows = grant.effect() == GrantEffect.ALLOW || next.level() >= DENIES_SINCE;
      boolean hasRoom = next.level() < DENIES_SINCE || events < MAX_EVENTS;
      if (grows && hasRoom && isOfEverything(grant, before.rules())) {
        Grant extended = grant.withPermissions(Permission.upTo(next.level()), sequence);
        writes
            .grants()
            .evolve(sequence, events++, new PolicyEvent.GrantRevoked(grant.id(), writes.now()));
        writes.grants().evolve(sequence, events++, new PolicyEvent.GrantCreated(extended));
      }
    }
    for (Role role : BuiltInRoles.toStore(state.grants().roles(), before.level(), next.level())) {
      writes
          .grants()
          .evolve(sequence, events++, new PolicyEvent.RoleDefined(role, writes.now(), sequence));
    }
    return events;
  }

  private static boolean isOfEverything(Grant grant, int level) {
    return grant.role().isEmpty()
        && grant.resource().equals(ResourcePattern.EVERYTHING)
        && grant.permissions().containsAll(Permission.OF_THE_FIRST_LEVEL)
        && (level < SINCE || grant.permissions().containsAll(Permission.upTo(level)));
  }
}
