// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.Account;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Resource;
import io.quorumkeep.node.domain.ResourceId;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;

/**
 * A rule: whom it is for, about what, which operations, and whether it allows or denies them.
 *
 * @param id a {@link ResourceId}; may be used again after the grant was revoked
 * @param permissions in the order of the enum, each once; not empty
 * @param creator the principal that created it
 * @param sequence of the audit record of its last change, if it asks for fields of associated data;
 *     else 0. By this the log sees whether the node that took a use knew the grant
 * @param role the id of the role whose current permissions it has; empty if they are its own
 * @param managedBy the tool that manages it, or empty
 */
public record Grant(
    String id,
    PrincipalPattern principal,
    ResourcePattern resource,
    List<Permission> permissions,
    GrantEffect effect,
    Instant createdAt,
    String creator,
    Conditions conditions,
    long sequence,
    String role,
    String managedBy)
    implements Resource {
  /** The ID of the grant that a new cluster starts with. */
  public static final String BOOTSTRAP_ADMIN = "bootstrap-admin";

  public Grant {
    ResourceId.check(id, "a grant");
    if (permissions.isEmpty()) {
      throw new IllegalArgumentException("a grant must have at least one permission");
    }
    permissions = List.copyOf(EnumSet.copyOf(permissions));
    conditions.check(permissions, effect);
  }

  /** A grant that always counts. */
  public Grant(
      String id,
      PrincipalPattern principal,
      ResourcePattern resource,
      List<Permission> permissions,
      GrantEffect effect,
      Instant createdAt,
      String creator) {
    this(
        id,
        principal,
        resource,
        permissions,
        effect,
        createdAt,
        creator,
        Conditions.NONE,
        0,
        "",
        "");
  }

  /**
   * The same with other permissions.
   *
   * @param changedIn the sequence of the audit record of that change
   */
  public Grant withPermissions(List<Permission> next, long changedIn) {
    return new Grant(
        id,
        principal,
        resource,
        next,
        effect,
        createdAt,
        creator,
        conditions,
        sequence == 0 ? 0 : changedIn,
        role,
        managedBy);
  }

  /** Whether it is for this caller and this key, whatever the permission. */
  public boolean covers(Principal who, Account account, String key) {
    return principal.covers(who, account) && resource.covers(key);
  }

  /** Whether some principal and some key are covered by both. */
  public boolean overlaps(Grant other) {
    return resource.overlaps(other.resource.text()) && principal.overlaps(other.principal);
  }
}
