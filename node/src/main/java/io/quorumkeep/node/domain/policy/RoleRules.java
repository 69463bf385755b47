// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.TableLimit;
import java.time.Instant;
import java.util.List;

/**
 * The rules of custom roles. Only allows can name a role, so adding a permission always widens
 * access, and removing one always narrows it.
 */
public final class RoleRules {
  /** Custom roles in a cluster. */
  public static final int MAX_ROLES = 1_000;

  public static final TableLimit LIMIT = new TableLimit(MAX_ROLES, 1_000);

  public static final Rejection NOT_FOUND =
      new Rejection(RejectionReason.ROLE_NOT_FOUND, "no role has this name");

  private RoleRules() {}

  /** What would come of a role command. */
  public sealed interface Decision {
    /** The role is as it will be, or as it was before its deletion. */
    record Accepted(PolicyEvent event, Role role) implements Decision {}

    record Rejected(Rejection rejection) implements Decision {}
  }

  /**
   * Decides a command that was authorized.
   *
   * @param now log time
   * @param sequence of its audit record
   */
  public static Decision decide(
      GrantSet grants,
      RoleCommand command,
      Instant now,
      long sequence,
      Principal caller,
      int featureLevel) {
    Role before = grants.roles().find(command.roleId());
    if (command instanceof RoleCommand.Create create) {
      if (before != null) {
        return rejected(
            RejectionReason.ROLE_ALREADY_EXISTS, "a role with this name already exists");
      }
      List<Role> roles = grants.roles().custom();
      String owner = TableLimit.owner(featureLevel, caller);
      return !LIMIT.hasRoom(
              featureLevel,
              roles.size(),
              () -> roles.stream().filter(role -> role.owner().equals(owner)).count())
          ? rejected(
              RejectionReason.TOO_MANY_ROLES,
              "the cluster has reached its limit of " + MAX_ROLES + " custom roles")
          : define(
              grants, new PolicyEvent.RoleDefined(create.role().ownedBy(owner), now, sequence));
    }
    if (before == null) {
      return new Decision.Rejected(NOT_FOUND);
    }
    if (before.isBuiltIn()) {
      return rejected(
          RejectionReason.INVALID_ARGUMENT, "a built-in role cannot be changed; create your own");
    }
    if (command instanceof RoleCommand.Update update) {
      return define(grants, new PolicyEvent.RoleDefined(update.appliedTo(before), now, sequence));
    }
    List<Grant> users = grants.ofRole(before.id());
    return users.isEmpty()
        ? new Decision.Accepted(new PolicyEvent.RoleDeleted(before.id(), now), before)
        : rejected(RejectionReason.ROLE_IN_USE, "grants/" + users.get(0).id() + " has this role");
  }

  /** Whether the update narrows a grant that could not be revoked without approval. */
  public static boolean needsApproval(GrantSet grants, RoleCommand.Update update) {
    return !BuiltInRoles.has(update.roleId())
        && grants.ofRole(update.roleId()).stream()
            .map(Grant::permissions)
            .anyMatch(before ->
                before.contains(Permission.APPROVE_PROPOSAL)
                    && !update.permissions().containsAll(before));
  }

  private static Decision define(GrantSet grants, PolicyEvent.RoleDefined event) {
    Role role = event.role();
    for (Grant grant : grants.ofRole(role.id())) {
      try {
        grant.conditions().check(role.permissions(), grant.effect());
      } catch (IllegalArgumentException e) {
        return rejected(
            RejectionReason.ROLE_IN_USE,
            "grants/" + grant.id() + " has this role with conditions: " + e.getMessage());
      }
    }
    return LockoutCheck.isClosed(grants, event)
        ? new Decision.Rejected(LockoutCheck.LOCKED_OUT)
        : new Decision.Accepted(event, role);
  }

  private static Decision rejected(RejectionReason reason, String detail) {
    return new Decision.Rejected(new Rejection(reason, detail));
  }
}
