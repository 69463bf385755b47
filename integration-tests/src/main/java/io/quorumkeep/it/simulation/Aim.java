// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import java.util.List;
import java.util.function.Consumer;

/**
 * A short run whose script brings about what random runs reach only by chance. The seed still
 * decides the timing, and the same invariants judge the run.
 */
enum Aim {
  KEY_CHANGES(KeyLifeScripts::changes),
  BUDGET(KeyLifeScripts::budget),
  DEADLINES(KeyLifeScripts::deadlines),
  RACING_ROTATIONS(KeyLifeScripts::racingRotations),
  ROTATION_AT_FAILOVER(KeyLifeScripts::rotationAtFailover),
  ERASURE(KeyLifeScripts::erasure),
  DESTRUCTION(ApprovalScripts::destruction),
  ESCROW(ApprovalScripts::escrow),
  POLICY(ApprovalScripts::policy),
  REVOCATION(AccessScripts::revocation),
  STALE_NODE(AccessScripts::staleNode),
  CONDITIONS(AccessScripts::conditions),
  ROLES(AccessScripts::roles),
  LOGINS(AccessScripts::logins),
  SEAL(AccessScripts::seal),
  RESTRICTIONS_AFTER_BACKUP(AccessScripts::restrictionsAfterBackup),
  KINDS_OF_KEYS(CryptoScripts::kindsOfKeys),
  ENCRYPTION(CryptoScripts::encryption),
  LEASES(CryptoScripts::leases),
  SECRET_KEYS(CryptoScripts::secretKeys),
  KEY_PAIRS(CryptoScripts::keyPairs),
  IMPORT_REPEATED_AFTER_ERASURE(CryptoScripts::importRepeatedAfterErasure),
  CATALOG(AdministrationScripts::catalog),
  DRY_RUN(AdministrationScripts::dryRun),
  EVIDENCE(AdministrationScripts::evidence),
  MEMBERS(AdministrationScripts::members),
  UPGRADE(AdministrationScripts::upgrade),
  LOST_ENTRY(FaultScripts::lostEntry),
  SHORT_TIMEOUTS(FaultScripts::shortTimeouts),
  REPEATED_BATCHES(FaultScripts::repeatedBatches),
  RESTART(FaultScripts::restart),
  POWER_CUT(FaultScripts::powerCut),
  KEYS_AFTER_RESTARTS(FaultScripts::keysAfterRestarts),
  SNAPSHOT(FaultScripts::snapshot),
  WRONG_CLOCK(FaultScripts::wrongClock),
  STALLED_LEADER(FaultScripts::stalledLeader),
  LEFT_OVER_SECRET(FaultScripts::leftOverSecret),
  UNCERTAIN_TOPIC(FaultScripts::uncertainTopic),
  TOPIC_OUTAGE(FaultScripts::topicOutage),
  CPU_SHORTAGE(FaultScripts::cpuShortage),
  REMAINING_FAULTS(FaultScripts::remainingFaults),
  MISJUDGED_USE(CorruptionScripts::misjudgedUse),
  CHANGED_ROW_AT_REST(CorruptionScripts::changedRowAtRest),
  CHANGED_ROW_IN_SNAPSHOT(CorruptionScripts::changedRowInSnapshot),
  DAMAGED_DISK(CorruptionScripts::damagedDisk),
  ROWS_CHANGED_WHILE_RUNNING(
      run -> CorruptionScripts.oldRows(run, Fault.ROWS_CHANGED_WHILE_RUNNING)),
  ROWS_CHANGED_WHILE_STOPPED(
      run -> CorruptionScripts.oldRows(run, Fault.ROWS_CHANGED_WHILE_STOPPED)),
  ROWS_AND_DIGEST_CHANGED(run -> CorruptionScripts.oldRows(run, Fault.ROWS_AND_DIGEST_CHANGED));

  @SuppressWarnings("ImmutableEnumChecker") // No script has state.
  private final Consumer<AimedRun> script;

  Aim(Consumer<AimedRun> script) {
    this.script = script;
  }

  SimulationPlan plan(SeededRandom random) {
    return SimulationPlan.drawAimed(
        random, /* levelsBehind= */ this == UPGRADE ? 1 : 0, /* erasesDaily= */ this == ERASURE);
  }

  /** The faults that strike while the nodes are made, before a script can ask for them. */
  List<Fault> faultsAtStart() {
    return this == LEFT_OVER_SECRET ? List.of(Fault.EPOCH_FILE_LEFT_OVER) : List.of();
  }

  void play(AimedRun run) {
    script.accept(run);
  }
}
