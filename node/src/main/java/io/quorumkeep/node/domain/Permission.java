// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One permission for each operation. The number stands in the log and is permanent. */
public enum Permission {
  CREATE_KEY(1),
  GET_KEY(2),
  LIST_KEYS(3),
  ACTIVATE_KEY(4),
  ROTATE_KEY(5),
  SUSPEND_KEY(6),
  REACTIVATE_KEY(7),
  REVOKE_KEY(8),
  /** Release of the current version. */
  RETRIEVE_KEY(9),
  /** The right to process: release of a version by its number. */
  RETRIEVE_KEY_VERSION(10),
  /** Release of a compromised version by its number. */
  RETRIEVE_COMPROMISED_KEY(11),
  CREATE_GRANT(12),
  REVOKE_GRANT(13),
  LIST_GRANTS(14),
  READ_AUDIT(15),
  READ_CLUSTER(16),
  UPDATE_KEY(17),
  SCHEDULE_DESTRUCTION(18),
  CANCEL_DESTRUCTION(19),
  /** Destruction at once. */
  DESTROY_KEY(20),
  SET_NAMESPACE_POLICY(30),
  GET_NAMESPACE_POLICY(31),
  /** To propose an operation that others must agree to, and to withdraw one's own proposal. */
  CREATE_PROPOSAL(32),
  /** To agree to proposals of others, and to withdraw them. */
  APPROVE_PROPOSAL(33),
  LIST_PROPOSALS(34),
  /** What was at a moment of the past. */
  READ_HISTORY(50),
  /** Who received a version. */
  READ_RECIPIENTS(51),
  /** Escrow copies of versions are put into the archive. */
  ARCHIVE_KEY(22),
  /** What is in the archive: a list, and checks; no escrow copy. */
  READ_ARCHIVE(23),
  /** Export of an escrow copy. */
  EXPORT_ARCHIVE(24),
  RECOVER_KEY(25),
  /** Erasure of the material of all versions destroyed so far. */
  FINALIZE_DESTRUCTION(40),
  /** To let the cluster use what all of its members have learnt. */
  RAISE_FEATURE_LEVEL(41),
  /** Only names the entry of a share in audit records. */
  UNSEAL(42, 3),
  /** To seal the whole cluster at once. */
  SEAL(43, 5),
  /** To let a cluster open again that was sealed by command. */
  LIFT_SEAL(44, 5),
  /** To have each node draw a new root key. */
  ROTATE_ROOT_KEYS(45, 5),
  /** To let a node come into the cluster. */
  ADD_MEMBER(47, 6),
  REMOVE_MEMBER(48, 6),
  /** To have another member lead. */
  TRANSFER_LEADERSHIP(49, 6),
  /** To take a copy of all state, encrypted for the recovery recipients. */
  CREATE_BACKUP(52, 6),
  /** To get the proof that one's own use of a key is on record. */
  PROVE_USE(85, 9),
  /** To create, redirect and delete the aliases of a namespace. */
  CHANGE_ALIASES(95, 10),
  READ_ALIASES(96, 10),
  GENERATE_RANDOM_BYTES(60, 2),
  ENCRYPT(61, 4),
  DECRYPT(62, 4),
  /** To have something encrypted under another key, without seeing it. */
  RE_ENCRYPT(63, 4),
  GENERATE_DATA_KEY(64, 4),
  WRAP_KEY(65, 4),
  UNWRAP_KEY(66, 4),
  SIGN(67, 4),
  VERIFY(68, 4),
  GENERATE_MAC(69, 4),
  VERIFY_MAC(70, 4),
  DERIVE_KEY(71, 4),
  AGREE_KEY(72, 4),
  ENCAPSULATE(73, 4),
  DECAPSULATE(74, 4),
  GET_PUBLIC_KEY(75, 4),
  /** To bring key material along that was wrapped for a key of the cluster. */
  IMPORT_MATERIAL(76, 4),
  /** To take key material out, wrapped for somebody's public key. */
  EXPORT_KEY(77, 4),
  /** To put the digest of a report on record. */
  SIGN_REPORT(80, 9),
  /** To accept the duties of a key custodian, for oneself. */
  ACCEPT_CUSTODY(81, 9),
  END_CUSTODY(82, 9),
  RECORD_DRILL(83, 9),
  /** To have a node say what protects its root key. */
  RECORD_ROOT_KEY(84, 9),
  /** To make, rotate and prolong credentials, and so to act as their principals. */
  ISSUE_CREDENTIAL(90, 10),
  /** To revoke credentials, and the tokens of others. */
  REVOKE_CREDENTIAL(91, 10),
  LIST_CREDENTIALS(92, 10),
  /** Only names in audit records what callers do with their own identity and tokens. */
  LOG_IN(93, 10),
  ACCEPT_LOSS(100, 11),
  /** To read the encrypted log for a backup archive. */
  READ_LOG(110, 11),
  SET_OFFSITE_POLICY(120, 11),
  /** To report what a backup archive holds. */
  CONFIRM_OFFSITE(121, 11),
  WAIVE_OFFSITE_POLICY(122, 11),
  FORGET_BACKUP_ARCHIVE(123, 11),
  /** To create, update and delete custom roles. */
  CHANGE_ROLES(130, 13),
  /** To declare a namespace, and to delete that declaration. */
  CHANGE_NAMESPACES(145, 14),
  SET_ATTRIBUTES(150, 15),
  REGISTER_MATERIAL(151, 15),
  /** To accept a gap of the production check. */
  ACCEPT_GAP(160, 16);

  /** What the first administrator of a cluster may do, until the feature level rises. */
  public static final List<Permission> OF_THE_FIRST_LEVEL = upTo(1);

  private final int number;
  private final int since;

  Permission(int number) {
    this(number, 1);
  }

  Permission(int number, int since) {
    this.number = number;
    this.since = since;
  }

  /** All that there are at a feature level. */
  public static List<Permission> upTo(int featureLevel) {
    return Stream.of(values()).filter(each -> each.since <= featureLevel).toList();
  }

  public int number() {
    return number;
  }

  /** As people write it: {@code retrieve-key}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the permission with this number, or null if there is none. */
  public static @Nullable Permission ofNumber(int number) {
    for (Permission permission : values()) {
      if (permission.number == number) {
        return permission;
      }
    }
    return null;
  }
}
