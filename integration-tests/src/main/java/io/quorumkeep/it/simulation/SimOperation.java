// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import java.util.Set;

/** What clients do. */
enum SimOperation {
  CREATE(14),
  RETRIEVE(45),
  RETRIEVE_VERSION(12),
  ROTATE(8),
  SUSPEND(6),
  REACTIVATE(8),
  REVOKE(2),
  UPDATE(10),
  GRANT(6),
  UNGRANT(5),
  GET(6),
  ACTIVATE(4),
  SCHEDULE_DESTRUCTION(7),
  CANCEL_DESTRUCTION(4),
  PROPOSE(7),
  APPROVE(10),
  WITHDRAW(1),
  /** Destruction at once, or whatever else was proposed. */
  CARRY_OUT(9),
  /** An erasure. */
  FINALIZE(3),
  ARCHIVE(5),
  DELETE_IMAGE(1),
  /** Without a proposal; most are carried out with one. */
  EXPORT(2),
  /** Without a proposal; most are carried out with one. */
  RECOVER(2),
  SET_POLICY(2),
  /** The whole cluster; somebody lifts that soon. */
  SEAL(1),
  LIFT_SEAL(1),
  /** A grant with conditions comes or goes, or its role changes. */
  CHANGE_CONDITIONS(8),
  /** One item, or several that share a record. */
  ENCRYPT(8),

  // Only broad runs have the following.

  /** Any request of the crypto service. */
  COMPUTE(45),
  CHECK_LEASES(3),
  CHANGE_ALIAS(6),
  CHANGE_NAMESPACE(2),
  SET_ATTRIBUTES(10),
  /** Evidence for auditors. */
  TESTIFY(4),
  CHANGE_MEMBERS(3),
  RAISE_LEVEL(1),
  ROTATE_ROOT_KEYS(1),
  /** A new key or version with imported material. It only follows another request. */
  IMPORT(0),
  /** A dry run. It only precedes another request. */
  VALIDATE(0);

  /** A dry run is recorded as a listing. */
  private static final Set<String> READS =
      Set.of("GET_KEY", "EXPORT_ARCHIVE", "LIST_KEYS", "ROTATE_ROOT_KEYS");

  private final int weight;

  SimOperation(int weight) {
    this.weight = weight;
  }

  /** Its usual share. */
  int weight() {
    return weight;
  }

  /** Whether escrow copies of a mirrored key are made for it. */
  boolean needsImages() {
    return this == REVOKE || this == SCHEDULE_DESTRUCTION || this == CARRY_OUT;
  }

  boolean isOnlyInBroadRuns() {
    return compareTo(COMPUTE) >= 0;
  }

  boolean isComputation() {
    return this == ENCRYPT || this == COMPUTE;
  }

  boolean isRead() {
    return this == GET || this == EXPORT || this == VALIDATE || this == ROTATE_ROOT_KEYS;
  }

  /** Whether the same request again acts no second time, and gets the same response. */
  boolean isRemembered() {
    return !isRead() && !isUse() && this != CHECK_LEASES;
  }

  /** As {@link #isRemembered()}, by the name in the audit record. */
  static boolean isRemembered(String recorded) {
    return !READS.contains(recorded) && !isUse(recorded);
  }

  /** Whether it uses a key. */
  boolean isUse() {
    return this == RETRIEVE || this == RETRIEVE_VERSION || isComputation();
  }

  /** As {@link #isUse()}, by the name in the audit record. */
  static boolean isUse(String recorded) {
    return KeyUseModel.of(recorded) != null;
  }
}
