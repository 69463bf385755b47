// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.DomainEvent;
import java.time.Instant;

/** Something that happened to the grants or roles. */
public sealed interface PolicyEvent extends DomainEvent {
  record GrantCreated(Grant grant) implements PolicyEvent {
    @Override
    public Instant occurredAt() {
      return grant.createdAt();
    }
  }

  /**
   * A grant has ended.
   *
   * @param overriddenBy who revoked it, if it had a manager and that was not the manager; else
   *     empty
   * @param reason why they did; may be empty
   */
  record GrantRevoked(String grantId, Instant occurredAt, String overriddenBy, String reason)
      implements PolicyEvent {
    /** A revocation that overrides no manager. */
    public GrantRevoked(String grantId, Instant occurredAt) {
      this(grantId, occurredAt, "", "");
    }
  }

  record GrantReplaced(Grant grant) implements PolicyEvent {
    @Override
    public Instant occurredAt() {
      return grant.createdAt();
    }
  }

  /**
   * A custom role was created or updated. Its grants change with it.
   *
   * @param sequence of the audit record
   */
  record RoleDefined(Role role, Instant occurredAt, long sequence) implements PolicyEvent {
    /** A grant as it is after this event. */
    public Grant appliedTo(Grant grant) {
      return grant.role().equals(role.id())
          ? grant.withPermissions(role.permissions(), sequence)
          : grant;
    }
  }

  record RoleDeleted(String roleId, Instant occurredAt) implements PolicyEvent {}
}
