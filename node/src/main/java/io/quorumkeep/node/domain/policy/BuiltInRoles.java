// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The built-in roles. Their names and permissions are rules of the log, so a change to either needs
 * a new feature level: two builds would otherwise create different grants.
 */
public final class BuiltInRoles {
  public static final String ADMINISTRATOR = "administrator";

  /** Marks a built-in role that is stored. No request can name such a manager. */
  static final String MANAGER = "(built in)";

  /**
   * The roles that came with {@link Feature#ROLES}. They need no row, and a stored role takes their
   * place.
   */
  static final List<Role> ALL =
      List.of(
          role(
              "key-user",
              "Uses keys within the cluster. Cannot retrieve or export them.",
              Permission.GET_KEY,
              Permission.LIST_KEYS,
              Permission.READ_ALIASES,
              Permission.PROVE_USE,
              Permission.ENCRYPT,
              Permission.DECRYPT,
              Permission.RE_ENCRYPT,
              Permission.GENERATE_DATA_KEY,
              Permission.WRAP_KEY,
              Permission.UNWRAP_KEY,
              Permission.SIGN,
              Permission.VERIFY,
              Permission.GENERATE_MAC,
              Permission.VERIFY_MAC,
              Permission.DERIVE_KEY,
              Permission.AGREE_KEY,
              Permission.ENCAPSULATE,
              Permission.DECAPSULATE,
              Permission.GET_PUBLIC_KEY),
          role(
              "key-administrator",
              "Manages keys, aliases and policies. Cannot use keys or grant access.",
              Permission.CREATE_KEY,
              Permission.GET_KEY,
              Permission.LIST_KEYS,
              Permission.ACTIVATE_KEY,
              Permission.ROTATE_KEY,
              Permission.SUSPEND_KEY,
              Permission.REACTIVATE_KEY,
              Permission.REVOKE_KEY,
              Permission.UPDATE_KEY,
              Permission.SCHEDULE_DESTRUCTION,
              Permission.CANCEL_DESTRUCTION,
              Permission.DESTROY_KEY,
              Permission.SET_NAMESPACE_POLICY,
              Permission.GET_NAMESPACE_POLICY,
              Permission.CREATE_PROPOSAL,
              Permission.LIST_PROPOSALS,
              Permission.READ_HISTORY,
              Permission.READ_RECIPIENTS,
              Permission.ARCHIVE_KEY,
              Permission.READ_ARCHIVE,
              Permission.CHANGE_ALIASES,
              Permission.READ_ALIASES,
              Permission.GET_PUBLIC_KEY,
              Permission.READ_CLUSTER),
          role(
              "approver",
              "Reviews and approves other people's proposals.",
              Permission.APPROVE_PROPOSAL,
              Permission.LIST_PROPOSALS,
              Permission.GET_KEY,
              Permission.LIST_KEYS,
              Permission.LIST_GRANTS,
              Permission.GET_NAMESPACE_POLICY,
              Permission.READ_HISTORY,
              Permission.READ_RECIPIENTS,
              Permission.READ_CLUSTER),
          role(
              "auditor",
              "Reads the audit trail and all metadata, and signs reports.",
              Permission.READ_AUDIT,
              Permission.SIGN_REPORT,
              Permission.READ_CLUSTER,
              Permission.GET_KEY,
              Permission.LIST_KEYS,
              Permission.LIST_GRANTS,
              Permission.LIST_PROPOSALS,
              Permission.LIST_CREDENTIALS,
              Permission.GET_NAMESPACE_POLICY,
              Permission.READ_HISTORY,
              Permission.READ_RECIPIENTS,
              Permission.READ_ARCHIVE,
              Permission.READ_ALIASES,
              Permission.GET_PUBLIC_KEY),
          role(
              "operator",
              "Manages members, upgrades, backups and seals. Cannot use keys.",
              Permission.READ_CLUSTER,
              Permission.ADD_MEMBER,
              Permission.REMOVE_MEMBER,
              Permission.TRANSFER_LEADERSHIP,
              Permission.RAISE_FEATURE_LEVEL,
              Permission.CREATE_BACKUP,
              Permission.READ_LOG,
              Permission.CONFIRM_OFFSITE,
              Permission.RECORD_DRILL,
              Permission.SEAL,
              Permission.LIFT_SEAL,
              Permission.ROTATE_ROOT_KEYS,
              Permission.RECORD_ROOT_KEY,
              Permission.FINALIZE_DESTRUCTION));

  /** The roles that {@link Feature#STORED_BUILT_IN_ROLES} stores. */
  static final List<Role> STORED =
      List.of(
          stored(
              "operator",
              "Manages members, upgrades, backups and seals. Cannot use keys.",
              permissionsOf("operator"),
              Permission.SET_OFFSITE_POLICY,
              Permission.WAIVE_OFFSITE_POLICY,
              Permission.FORGET_BACKUP_ARCHIVE,
              Permission.LIST_PROPOSALS,
              Permission.READ_AUDIT),
          stored(
              "service",
              "Uses keys, and retrieves them to use them locally.",
              permissionsOf("key-user"),
              Permission.RETRIEVE_KEY,
              Permission.RETRIEVE_KEY_VERSION),
          stored(
              "backup",
              "Takes backups, follows the log and records drills. Cannot open a backup.",
              List.of(),
              Permission.CREATE_BACKUP,
              Permission.READ_LOG,
              Permission.CONFIRM_OFFSITE,
              Permission.RECORD_DRILL,
              Permission.READ_CLUSTER),
          stored(
              "pipeline",
              "Applies manifests. On *, it can grant anything, also to itself.",
              List.of(),
              Permission.CREATE_KEY,
              Permission.GET_KEY,
              Permission.LIST_KEYS,
              Permission.UPDATE_KEY,
              Permission.GET_NAMESPACE_POLICY,
              Permission.SET_NAMESPACE_POLICY,
              Permission.READ_ALIASES,
              Permission.CHANGE_ALIASES,
              Permission.LIST_GRANTS,
              Permission.CREATE_GRANT,
              Permission.REVOKE_GRANT,
              Permission.CHANGE_ROLES,
              Permission.READ_HISTORY,
              Permission.LIST_PROPOSALS,
              Permission.CREATE_PROPOSAL));

  private BuiltInRoles() {}

  /** What raising the feature level stores. A custom role keeps its name. */
  public static List<Role> toStore(RoleSet roles, int from, int to) {
    List<Role> added = new ArrayList<>();
    if (!Feature.STORED_BUILT_IN_ROLES.isEnabledAt(from)
        && Feature.STORED_BUILT_IN_ROLES.isEnabledAt(to)) {
      added.addAll(STORED);
    }
    if (Feature.ADMINISTRATOR_ROLE.isEnabledAt(to)) {
      added.add(
          stored(
              ADMINISTRATOR,
              "Has every permission, also those of later releases.",
              Permission.upTo(to)));
    }
    return added.stream()
        .filter(role -> {
          Role before = roles.find(role.id());
          return before == null || before.isBuiltIn();
        })
        .toList();
  }

  private static List<Permission> permissionsOf(String id) {
    return ALL.stream()
        .filter(role -> role.id().equals(id))
        .findFirst()
        .orElseThrow()
        .permissions();
  }

  private static Role stored(
      String id, String description, List<Permission> base, Permission... more) {
    return new Role(
        id, Stream.concat(base.stream(), Stream.of(more)).toList(), description, MANAGER);
  }

  static boolean has(String id) {
    return ALL.stream().anyMatch(role -> role.id().equals(id));
  }

  private static Role role(String id, String description, Permission... permissions) {
    return new Role(id, List.of(permissions), description, "");
  }
}
