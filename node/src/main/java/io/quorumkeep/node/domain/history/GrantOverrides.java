// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.history;

import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Folds the events of grants to find those that a person has revoked or replaced since their
 * manager last defined them.
 */
public final class GrantOverrides {
  private final Set<String> wanted;
  private final Set<String> managed = new TreeSet<>();
  private final Map<String, ManualChange> found = new TreeMap<>();

  /**
   * Who overrode a manager, and when.
   *
   * @param replaced false if the grant was revoked
   */
  public record ManualChange(String principal, Instant time, String reason, boolean replaced) {}

  private GrantOverrides(Set<String> wanted) {
    this.wanted = wanted;
  }

  /** Looks only at the grants with these IDs. */
  public static GrantOverrides among(Set<String> wanted) {
    return new GrantOverrides(wanted);
  }

  public void add(PolicyEvent event) {
    if (event instanceof PolicyEvent.GrantCreated created) {
      define(created.grant());
    } else if (event instanceof PolicyEvent.GrantReplaced replaced) {
      define(replaced.grant());
    } else if (event instanceof PolicyEvent.GrantRevoked revoked
        && managed.remove(revoked.grantId())
        && !revoked.overriddenBy().isEmpty()) {
      found.put(
          revoked.grantId(),
          new ManualChange(
              revoked.overriddenBy(),
              revoked.occurredAt(),
              revoked.reason(),
              /* replaced= */ false));
    }
  }

  private void define(Grant grant) {
    if (!wanted.contains(grant.id())) {
      return;
    }
    if (!grant.managedBy().isEmpty()) {
      managed.add(grant.id());
      found.remove(grant.id());
    } else if (managed.remove(grant.id())) {
      found.put(
          grant.id(),
          new ManualChange(grant.creator(), grant.createdAt(), "", /* replaced= */ true));
    }
  }

  /** By the ID of the grant. */
  public Map<String, ManualChange> found() {
    return found;
  }
}
