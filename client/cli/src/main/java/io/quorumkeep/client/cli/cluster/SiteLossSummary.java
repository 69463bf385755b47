// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import com.google.protobuf.Timestamp;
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
              + (status.getUnconfirmedChanges() ? "some would be LOST" : "none lost"));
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
    lines.add("Last full backup started: " + time(status.getLastBackupTime()));
    lines.add("Last drill passed: " + time(status.getLastDrillTime()));
    return lines;
  }

  private String keys() {
    if (status.getUnconfirmedOlderVersions()
        || (status.getRequiredCopies() == 0 && status.getUnconfirmedChanges())) {
      return "those added after record " + status.getConfirmedSequence() + " would be LOST";
    }
    return status.getWaivedVersions() == 0
        ? "none lost"
        : "versions that a waiver allowed would be LOST: " + status.getWaivedVersions();
  }

  private static String time(Timestamp time) {
    return time.getSeconds() == 0
        ? "none on record"
        : Instant.ofEpochSecond(time.getSeconds()).toString();
  }
}
