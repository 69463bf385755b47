// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.ResourceId;
import java.util.List;

/** A request to change who may do what, not yet evaluated. */
public sealed interface PolicyCommand {
  String grantId();

  /** Creates a grant with either its own permissions, or those of a role. */
  record Create(
      String grantId,
      PrincipalPattern principal,
      ResourcePattern resource,
      List<Permission> permissions,
      GrantEffect effect,
      Conditions conditions,
      String role,
      String managedBy)
      implements PolicyCommand {
    public Create {
      ResourceId.check(grantId, "a grant");
      if (permissions.isEmpty() == role.isEmpty()) {
        throw new IllegalArgumentException(
            "a grant must have at least one permission, or else a role");
      }
      permissions = List.copyOf(permissions);
    }

    /** Creates a grant that always counts. */
    public Create(
        String grantId,
        PrincipalPattern principal,
        ResourcePattern resource,
        List<Permission> permissions,
        GrantEffect effect) {
      this(grantId, principal, resource, permissions, effect, Conditions.NONE, "", "");
    }

    /** What the grant would have; empty if its role does not exist. */
    public List<Permission> permissionsIn(RoleSet roles) {
      Role named = roles.find(role);
      return named == null ? permissions : named.permissions();
    }

    /** Whether it differs from a grant in nothing but permissions, role and manager. */
    public boolean hasScopeOf(Grant grant) {
      return principal.equals(grant.principal())
          && resource.equals(grant.resource())
          && effect == grant.effect()
          && conditions.areSameAs(grant.conditions());
    }
  }

  /**
   * Revokes a grant and creates another with its id, in one step.
   *
   * @param proposal as for {@link Revoke}
   */
  record Replace(Create creation, String proposal) implements PolicyCommand {
    @Override
    public String grantId() {
      return creation.grantId();
    }

    public Revoke revocation() {
      return new Revoke(grantId(), proposal);
    }

    /** Whether the new grant says all that the old one does. */
    public boolean onlyExtends(Grant old, RoleSet roles) {
      return creation.hasScopeOf(old)
          && creation.permissionsIn(roles).containsAll(old.permissions());
    }
  }

  /**
   * Takes a grant back.
   *
   * @param proposal the id of an approved proposal of just this, where it is needed; else empty
   * @param managedBy the manager that prunes the grant; empty if a person revokes it
   */
  record Revoke(String grantId, String proposal, String reason, String managedBy)
      implements PolicyCommand {
    public Revoke {
      ResourceId.check(grantId, "a grant");
      if (!proposal.isEmpty()) {
        ResourceId.check(proposal, "a proposal");
      }
    }

    /** Revokes a grant without a reason. */
    public Revoke(String grantId, String proposal) {
      this(grantId, proposal, "", "");
    }

    /** Takes a grant back without a proposal. */
    public Revoke(String grantId) {
      this(grantId, "");
    }
  }
}
