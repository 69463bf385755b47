// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rules of grants: which event a command gives, and what the grants are after it. */
public final class PolicyRules {
  private static final Rejection EXISTS =
      new Rejection(RejectionReason.GRANT_ALREADY_EXISTS, "a grant with this name already exists");

  private PolicyRules() {}

  /** What would come of a policy command. */
  public sealed interface Decision {
    /**
     * It happens.
     *
     * @param grant the grant created or revoked
     */
    record Accepted(PolicyEvent event, Grant grant) implements Decision {}

    record Rejected(Rejection rejection) implements Decision {}
  }

  /**
   * Decides a command that was authorized.
   *
   * @param now log time
   * @param sequence of its audit record
   */
  public static Decision decide(
      GrantSet grants, PolicyCommand command, Instant now, long sequence, Principal principal) {
    return decide(grants, command, now, sequence, principal, GrantQuota.WITHOUT_SHARES);
  }

  /** The same, within the caller's share of the table. */
  public static Decision decide(
      GrantSet grants,
      PolicyCommand command,
      Instant now,
      long sequence,
      Principal principal,
      GrantQuota quota) {
    if (command instanceof PolicyCommand.Create create) {
      Rejection refusal =
          grants.find(create.grantId()) == null
              ? quota.refusal(grants, create.effect(), principal, now)
              : EXISTS;
      return refusal == null
          ? define(grants, create, now, sequence, principal)
          : new Decision.Rejected(refusal);
    }
    Grant grant = grants.find(command.grantId());
    if (grant == null) {
      return rejected(RejectionReason.GRANT_NOT_FOUND, "no grant has this name");
    }
    if (command instanceof PolicyCommand.Replace replace) {
      return define(grants, replace.creation(), now, sequence, principal);
    }
    PolicyCommand.Revoke revoke = (PolicyCommand.Revoke) command;
    boolean overrides =
        Feature.MANAGER_OVERRIDES.isEnabledAt(quota.featureLevel())
            && !grant.managedBy().isEmpty()
            && !grant.managedBy().equals(revoke.managedBy());
    return accepted(
        grants,
        overrides
            ? new PolicyEvent.GrantRevoked(grant.id(), now, principal.uri(), revoke.reason())
            : new PolicyEvent.GrantRevoked(grant.id(), now),
        grant);
  }

  /** Whether the command narrows an approver's grant, or one that the caller cannot end alone. */
  public static boolean needsApproval(
      GrantSet grants, PolicyCommand command, GrantAdminRights rights) {
    Grant grant = grants.find(command.grantId());
    if (grant == null
        || command instanceof PolicyCommand.Create
        || (command instanceof PolicyCommand.Replace replace
            && replace.onlyExtends(grant, grants.roles()))) {
      return false;
    }
    return rights == GrantAdminRights.WITH_OTHERS
        || grant.permissions().contains(Permission.APPROVE_PROPOSAL);
  }

  /** The grant that expired first, if the command needs its place in a full table; else null. */
  public static @Nullable Grant givingWay(GrantSet grants, PolicyCommand command, Instant now) {
    if (!(command instanceof PolicyCommand.Create)
        || grants.size() < GrantSet.MAX_GRANTS
        || grants.find(command.grantId()) != null) {
      return null;
    }
    return grants.all().stream()
        .filter(grant -> grant.conditions().haveExpiredAt(now))
        .min(Comparator.comparing(grant -> Objects.requireNonNull(grant.conditions().expiresAt())))
        .orElse(null);
  }

  private static Decision define(
      GrantSet grants,
      PolicyCommand.Create command,
      Instant now,
      long sequence,
      Principal principal) {
    List<Permission> permissions = command.permissionsIn(grants.roles());
    if (permissions.isEmpty()) {
      return new Decision.Rejected(RoleRules.NOT_FOUND);
    }
    try {
      command.conditions().check(permissions, command.effect());
    } catch (IllegalArgumentException e) {
      return rejected(
          RejectionReason.INVALID_ARGUMENT,
          "the conditions do not fit the role: " + e.getMessage());
    }
    if (command.conditions().haveExpiredAt(now)) {
      return rejected(
          RejectionReason.INVALID_ARGUMENT,
          "the grant would already have expired: it is now " + now);
    }
    Grant grant =
        new Grant(
            command.grantId(),
            command.principal(),
            command.resource(),
            permissions,
            command.effect(),
            now,
            principal.uri(),
            command.conditions(),
            command.conditions().associatedData().isEmpty() ? 0 : sequence,
            command.role(),
            command.managedBy());
    PolicyEvent event =
        grants.find(grant.id()) == null
            ? new PolicyEvent.GrantCreated(grant)
            : new PolicyEvent.GrantReplaced(grant);
    return accepted(grants, event, grant);
  }

  private static Decision accepted(GrantSet grants, PolicyEvent event, Grant grant) {
    return LockoutCheck.isClosed(grants, event)
        ? new Decision.Rejected(LockoutCheck.LOCKED_OUT)
        : new Decision.Accepted(event, grant);
  }

  private static Decision rejected(RejectionReason reason, String detail) {
    return new Decision.Rejected(new Rejection(reason, detail));
  }

  /**
   * Returns the grants as they are after {@code event}.
   *
   * @throws CorruptLogException if the event cannot follow
   */
  public static GrantSet evolve(GrantSet before, PolicyEvent event) {
    if (event instanceof PolicyEvent.GrantCreated created) {
      if (before.find(created.grant().id()) != null) {
        throw new CorruptLogException("grant " + created.grant().id() + " was created twice");
      }
      return before.with(created.grant());
    }
    if (event instanceof PolicyEvent.GrantReplaced replaced) {
      if (before.find(replaced.grant().id()) == null) {
        throw new CorruptLogException(
            "grant " + replaced.grant().id() + " was replaced but does not exist");
      }
      return before.with(replaced.grant());
    }
    if (event instanceof PolicyEvent.RoleDefined defined) {
      return GrantSet.of(
          before.all().stream().map(defined::appliedTo).toList(),
          before.roles().with(defined.role()));
    }
    if (event instanceof PolicyEvent.RoleDeleted deleted) {
      String role = deleted.roleId();
      if (before.roles().find(role) == null || !before.ofRole(role).isEmpty()) {
        throw new CorruptLogException("role " + role + " was deleted but is missing or in use");
      }
      return GrantSet.of(before.all(), before.roles().without(role));
    }
    String id = ((PolicyEvent.GrantRevoked) event).grantId();
    if (before.find(id) == null) {
      throw new CorruptLogException("grant " + id + " was revoked but does not exist");
    }
    return before.without(id);
  }
}
