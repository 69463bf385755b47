// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import io.quorumkeep.common.Feature;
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
  UNSEAL(42, Feature.UNSEAL_API),
  /** To seal the whole cluster at once. */
  SEAL(43, Feature.SEAL_COMMANDS),
  /** To let a cluster open again that was sealed by command. */
  LIFT_SEAL(44, Feature.SEAL_COMMANDS),
  /** To have each node draw a new root key. */
  ROTATE_ROOT_KEYS(45, Feature.SEAL_COMMANDS),
  /** To let a node come into the cluster. */
  ADD_MEMBER(47, Feature.MEMBER_CHANGES),
  REMOVE_MEMBER(48, Feature.MEMBER_CHANGES),
  /** To have another member lead. */
  TRANSFER_LEADERSHIP(49, Feature.MEMBER_CHANGES),
  /** To take a copy of all state, encrypted for the recovery recipients. */
  CREATE_BACKUP(52, Feature.BACKUPS),
  /** To get the proof that one's own use of a key is on record. */
  PROVE_USE(85, Feature.CHECKPOINTS),
  /** To create, redirect and delete the aliases of a namespace. */
  CHANGE_ALIASES(95, Feature.ALIASES),
  READ_ALIASES(96, Feature.ALIASES),
  GENERATE_RANDOM_BYTES(60, Feature.RANDOM_BYTES),
  ENCRYPT(61, Feature.CRYPTO_SERVICE),
  DECRYPT(62, Feature.CRYPTO_SERVICE),
  /** To have something encrypted under another key, without seeing it. */
  RE_ENCRYPT(63, Feature.CRYPTO_SERVICE),
  GENERATE_DATA_KEY(64, Feature.CRYPTO_SERVICE),
  WRAP_KEY(65, Feature.CRYPTO_SERVICE),
  UNWRAP_KEY(66, Feature.CRYPTO_SERVICE),
  SIGN(67, Feature.CRYPTO_SERVICE),
  VERIFY(68, Feature.CRYPTO_SERVICE),
  GENERATE_MAC(69, Feature.CRYPTO_SERVICE),
  VERIFY_MAC(70, Feature.CRYPTO_SERVICE),
  DERIVE_KEY(71, Feature.CRYPTO_SERVICE),
  AGREE_KEY(72, Feature.CRYPTO_SERVICE),
  ENCAPSULATE(73, Feature.CRYPTO_SERVICE),
  DECAPSULATE(74, Feature.CRYPTO_SERVICE),
  GET_PUBLIC_KEY(75, Feature.CRYPTO_SERVICE),
  /** To bring key material along that was wrapped for a key of the cluster. */
  IMPORT_MATERIAL(76, Feature.CRYPTO_SERVICE),
  /** To take key material out, wrapped for somebody's public key. */
  EXPORT_KEY(77, Feature.CRYPTO_SERVICE),
  /** To put the digest of a report on record. */
  SIGN_REPORT(80, Feature.COMPLIANCE_EVIDENCE),
  /** To accept the duties of a key custodian, for oneself. */
  ACCEPT_CUSTODY(81, Feature.COMPLIANCE_EVIDENCE),
  END_CUSTODY(82, Feature.COMPLIANCE_EVIDENCE),
  RECORD_DRILL(83, Feature.COMPLIANCE_EVIDENCE),
  /** To have a node say what protects its root key. */
  RECORD_ROOT_KEY(84, Feature.COMPLIANCE_EVIDENCE),
  /** To make, rotate and prolong credentials, and so to act as their principals. */
  ISSUE_CREDENTIAL(90, Feature.CREDENTIALS),
  /** To revoke credentials, and the tokens of others. */
  REVOKE_CREDENTIAL(91, Feature.CREDENTIALS),
  LIST_CREDENTIALS(92, Feature.CREDENTIALS),
  /** Only names in audit records what callers do with their own identity and tokens. */
  LOG_IN(93, Feature.CREDENTIALS),
  ACCEPT_LOSS(100, Feature.LOSS_TRACKING),
  /** To read the encrypted log for a backup archive. */
  READ_LOG(110, Feature.CONTINUOUS_BACKUP),
  SET_OFFSITE_POLICY(120, Feature.OFFSITE_POLICY),
  /** To report what a backup archive holds. */
  CONFIRM_OFFSITE(121, Feature.OFFSITE_POLICY),
  WAIVE_OFFSITE_POLICY(122, Feature.OFFSITE_POLICY),
  FORGET_BACKUP_ARCHIVE(123, Feature.OFFSITE_POLICY),
  /** To create, update and delete custom roles. */
  CHANGE_ROLES(130, Feature.ROLES),
  /** To declare a namespace, and to delete that declaration. */
  CHANGE_NAMESPACES(145, Feature.DECLARED_NAMESPACES),
  SET_ATTRIBUTES(150, Feature.VERSION_ATTRIBUTES),
  REGISTER_MATERIAL(151, Feature.REGISTERED_MATERIAL),
  /** To accept a gap of the production check. */
  ACCEPT_GAP(160, Feature.PRODUCTION_CHECK),
  REVOKE_CERTIFICATE(170, Feature.RECORDED_TRUST),
  /** To retire an unseal key, a recovery key or a CA. */
  RETIRE_TRUSTED_KEY(171, Feature.RECORDED_TRUST);

  /** What the first administrator of a cluster may do, until the feature level rises. */
  public static final List<Permission> OF_THE_FIRST_LEVEL = upTo(Feature.FIRST_LEVEL);

  private final int number;
  private final int since;

  Permission(int number) {
    this.number = number;
    this.since = Feature.FIRST_LEVEL;
  }

  Permission(int number, Feature feature) {
    this.number = number;
    this.since = feature.level();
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
