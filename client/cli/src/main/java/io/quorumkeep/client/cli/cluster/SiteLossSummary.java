// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import com.google.protobuf.Timestamp;
import io.quorumkeep.v1.OffsiteCopy;
import io.quorumkeep.v1.OffsiteStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Says what the cluster would lose with its site. */
record SiteLossSummary(OffsiteStatus status) {
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("If this site were lost now:");
    if (status.hasConfirmTime()) {
      lines.add("  keys in use: " + keys());
      lines.add(
          "  changes to keys, grants and seals: "
              + (status.getUnconfirmedChanges() ? "some would be LOST" : noneLost()));
      lines.add(
          "  audit records: "
              + status.getUnconfirmedRecords()
              + " after record "
              + status.getConfirmedSequence()
              + " are not confirmed");
    } else {
      lines.add("  no off-site mark, so everything since the last backup may be lost");
    }
    lines.add(
        status.getRequiredCopies() == 0
            ? "Off-site policy: none"
            : "Off-site policy: required copies "
                + status.getRequiredCopies()
                + ", waiting versions "
                + status.getWaitingVersions());
    if (status.hasWaiverEndTime()) {
      lines.add("WAIVED until " + time(status.getWaiverEndTime()));
    }
    status.getRecoveryKeysList().forEach(key -> lines.add("Recovery key: " + key));
    for (String key : status.getRemovedRecoveryKeysList()) {
      lines.add("REMOVED recovery key, which opens new keys until the next erasure: " + key);
    }
    status.getCopiesList().forEach(copy -> describe(copy, lines));
    lines.add("Last full backup started: " + time(status.getLastBackupTime()));
    lines.add("Last drill passed: " + time(status.getLastDrillTime()));
    return lines;
  }

  private static void describe(OffsiteCopy copy, List<String> lines) {
    if (!copy.getLocation().isEmpty()) {
      String disk = copy.getLocalDisk() ? ", on a local disk" : "";
      lines.add(copy.getName() + " is at " + copy.getLocation() + disk);
    }
    copy.getRecoveryKeysList().forEach(key -> lines.add(copy.getName() + " opens with " + key));
    if (!copy.getProblem().isEmpty()) {
      lines.add(copy.getName() + " DOES NOT COUNT until it has a new base: " + copy.getProblem());
    }
  }

  private String noneLost() {
    return status.getDependsOnLocalDisk()
        ? "all LOST, unless the archive's local disk is in another site"
        : "none lost";
  }

  private String keys() {
    if (status.getUnconfirmedOlderVersions()
        || (status.getRequiredCopies() == 0 && status.getUnconfirmedChanges())) {
      return "those added after record " + status.getConfirmedSequence() + " would be LOST";
    }
    return status.getWaivedVersions() == 0
        ? noneLost()
        : "versions that a waiver allowed would be LOST: " + status.getWaivedVersions();
  }

  private static String time(Timestamp time) {
    return time.getSeconds() == 0
        ? "none on record"
        : Instant.ofEpochSecond(time.getSeconds()).toString();
  }
}
