// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.ArchiveLocation;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.OffsiteCopy;
import java.io.IOException;
import java.util.List;

/**
 * An archive that has failed a check. The cluster withdraws a mark by the archive's ID. That ID can
 * be lost with the data, so the marks that were registered from this location are withdrawn too.
 */
record DamagedArchive(CommandContext invocation, BackupArchive archive) {
  /** The IDs to report, each in a record of its own. One that is empty names no archive. */
  List<String> ids() {
    String stored = storedId();
    List<String> registered =
        archives().stream()
            .filter(copy -> isHere(copy) || copy.getArchiveId().equals(stored))
            .map(OffsiteCopy::getArchiveId)
            .filter(id -> !id.isEmpty())
            .distinct()
            .toList();
    return registered.isEmpty() ? List.of(stored) : registered;
  }

  /** Empty for a single backup, and if the ID is unreadable. */
  private String storedId() {
    try {
      return archive.exists() ? BackupDrillCommand.line(archive.id(), 64) : "";
    } catch (IOException e) {
      invocation.message("warning: cannot read the archive's ID: " + OutputTarget.reason(e));
      return "";
    }
  }

  /** Whether the cluster has an archive that reports this location. */
  boolean isRegistered() {
    return archives().stream().anyMatch(this::isHere);
  }

  private boolean isHere(OffsiteCopy copy) {
    return ArchiveLocation.of(archive.store()).isReportedAs(copy.getLocation());
  }

  /**
   * Warns of each mark that may still be this archive's, after the failure was recorded.
   *
   * @return whether there is one
   */
  boolean warnIfStillCounted() {
    List<OffsiteCopy> counted =
        archives().stream()
            .filter(copy -> copy.getConfirmedSequence() > 0)
            .filter(copy -> copy.getLocation().isEmpty() || isHere(copy))
            .toList();
    for (OffsiteCopy copy : counted) {
      invocation.message(
          ("warning: the cluster still counts " + copy.getName())
              + (copy.getLocation().isEmpty()
                  ? ", whose location it does not know. If that is this archive, run"
                  : ", which is at this location, but its ID is lost or changed. Run")
              + " 'quorumkeep offsite forget' for it, and follow to an empty location");
    }
    return !counted.isEmpty();
  }

  private List<OffsiteCopy> archives() {
    return invocation
        .admin()
        .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
        .getOffsite()
        .getCopiesList()
        .stream()
        .filter(copy -> copy.getName().startsWith("archives/"))
        .toList();
  }
}
