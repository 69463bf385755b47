// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Restore;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.state.machine.LostAuditRecords;
import io.quorumkeep.node.state.machine.LostChangeOutcome;
import io.quorumkeep.node.state.machine.RestoreEntry;
import java.util.function.Consumer;

/** Tells the operator what a restore has lost, what it has made up for, and what is left to do. */
record DataLossReport(LostAuditRecords lost, RestoreEntry.Result result, Consumer<String> say) {
  void print() {
    Restore restore = result.restore();
    Long count = lost.count();
    if (count == null && lost.replayed() > 0) {
      say.accept(
          "warning: "
              + lost.replayed()
              + " lost audit records were read, but no witness shows that they were the last. Later"
              + " keys and revocations may be lost too. No key can be created until you run"
              + " 'quorumkeep cluster accept-loss'.");
    } else if (count == null) {
      say.accept(
          "warning: everything after "
              + restore.stateAt()
              + " is lost, and no trail or witness shows what happened. Revoked grants and"
              + " credentials, and suspended or compromised keys, may work again. Pass the old"
              + " audit trail with --trail, or use --hold. No key can be created until you run"
              + " 'quorumkeep cluster accept-loss'.");
    } else if (restore.skippedVersions() == 0
        && lost.keys().isEmpty()
        && result.changes().isEmpty()) {
      say.accept(
          "No key that was in use is lost, and no confirmed change. "
              + (count == 0
                  ? "The audit records of the last seconds may be."
                  : "At least " + count + " audit records of uses are."));
      say.accept("  Checked: " + lost.evidence().checked() + ".");
      say.accept("  Assumed: " + lost.evidence().assumed() + ".");
    } else if (count == 0) {
      say.accept("No audit record is known after number " + (restore.sequence() - 1) + ".");
    } else {
      say.accept(
          "Audit records "
              + restore.sequence()
              + " to "
              + (restore.sequence() + count - 1)
              + " are lost. "
              + lost.replayed()
              + " of these "
              + count
              + " were read from the trail.");
    }
    if (lost.forkRecords() > 0) {
      say.accept("Also lost: " + lost.forkRecords() + " records of earlier restores.");
    }
    lost.keys().forEach(key -> say.accept("lost key: " + key));
    lost.names().forEach(name -> say.accept("lost Name: " + name));
    if (!lost.names().isEmpty()) {
      say.accept(
          "KMIP clients can neither locate nor reuse these Names until you run 'quorumkeep cluster"
              + " accept-loss --release-name NAMESPACE/NAME'.");
    }
    lost.highestVersions()
        .forEach((key, version) ->
            say.accept("lost rotation: " + key + " had reached version " + version));
    if (!lost.highestVersions().isEmpty()) {
      say.accept("warning: rotate these keys again. Until then, an old version protects new data.");
    }
    list("reapplied: ", LostChangeOutcome.REPEATED);
    list("lost, and not reapplied because it is not a restriction: ", LostChangeOutcome.LOST);
    list("warning: could not be reapplied: ", LostChangeOutcome.FAILED);
    for (KeyDeadline due : result.postponed()) {
      say.accept(
          "destruction postponed to "
              + due.at()
              + ": "
              + new KeyVersionName(due.key(), due.version()));
    }
    if (restore.skippedVersions() > 0) {
      say.accept(
          "The next rotation of each key skips "
              + restore.skippedVersions()
              + " version numbers, which the old cluster may have used.");
    }
    if (result.sealed()) {
      say.accept("The cluster is sealed by command, until 'quorumkeep cluster lift-seal'.");
    }
    if (restore.held()) {
      say.accept(
          "The cluster refuses uses of keys. Reapply the missing restrictions, then run"
              + " 'quorumkeep cluster accept-loss'.");
    }
  }

  private void list(String label, LostChangeOutcome kind) {
    result.changes(kind).forEach(change -> say.accept(label + change.text()));
  }
}
