// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.util.Locale;

/** The kinds of evidence. Each is a section of a report. */
enum Topic {
  INVENTORY("Inventory of keys"),
  CRYPTOPERIODS("Cryptoperiods"),
  GENERATION("Generation"),
  DISTRIBUTION("Distribution"),
  STORAGE("Storage of the root key"),
  ACCESS("Access"),
  DUAL_CONTROL("Dual control"),
  RETIREMENT("Retirement and destruction"),
  COMPROMISE("Compromise"),
  SUBSTITUTION("Substitution of keys"),
  CUSTODIANS("Custodians"),
  COMPLETENESS("Completeness of the trail"),
  RECOVERY("Backup and recovery"),
  SEPARATION("Keys in other places"),
  QUANTUM("Quantum readiness");

  private final String title;

  Topic(String title) {
    this.title = title;
  }

  String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String title() {
    return title;
  }

  /** Reads of the state what the section needs, and says which records it wants to see. */
  void draft(Draft draft, Holdings holdings, TrailWalk trail) {
    switch (this) {
      case INVENTORY -> KeyEvidence.inventory(draft, holdings);
      case CRYPTOPERIODS -> KeyEvidence.cryptoperiods(draft, holdings);
      case GENERATION -> KeyEvidence.generation(draft, trail);
      case DISTRIBUTION -> AccessEvidence.distribution(draft);
      case STORAGE -> CustodyEvidence.storage(draft, holdings);
      case ACCESS -> AccessEvidence.access(draft, holdings);
      case DUAL_CONTROL -> AccessEvidence.dualControl(draft);
      case RETIREMENT -> RetirementEvidence.retirement(draft, holdings);
      case COMPROMISE -> RetirementEvidence.compromise(draft);
      case SUBSTITUTION -> IntegrityEvidence.substitution(draft, trail);
      case CUSTODIANS -> CustodyEvidence.custodians(draft, holdings);
      case COMPLETENESS -> IntegrityEvidence.completeness(draft, holdings, trail);
      case RECOVERY -> CustodyEvidence.recovery(draft, holdings);
      case SEPARATION -> IntegrityEvidence.separation(draft);
      case QUANTUM -> KeyEvidence.quantum(draft, holdings);
    }
  }
}
