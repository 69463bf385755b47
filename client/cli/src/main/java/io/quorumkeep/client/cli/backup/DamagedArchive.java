// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.ArchiveLocation;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.OffsiteCopy;
import java.io.IOException;
import java.util.List;

/**
 * An archive that has failed a check. The cluster withdraws its mark by the ID that the archive
 * holds, and that ID can be damaged too.
 */
record DamagedArchive(CommandContext invocation, BackupArchive archive) {
  /** Empty for a single backup, and if the ID is unreadable. */
  String id() {
    try {
      return archive.exists() ? BackupDrillCommand.line(archive.id(), 64) : "";
    } catch (IOException e) {
      invocation.message("warning: cannot tell the cluster which archive failed: " + e);
      return "";
    }
  }

  /** Whether the cluster has an archive that reports this location. */
  boolean isRegistered() throws IOException {
    ArchiveLocation here = ArchiveLocation.of(archive.store());
    return archives().stream().anyMatch(copy -> here.isReportedAs(copy.getLocation()));
  }

  /**
   * Warns of each mark that may still be this archive's, after the failure was recorded.
   *
   * @return whether there is one
   */
  boolean warnIfStillCounted() throws IOException {
    ArchiveLocation here = ArchiveLocation.of(archive.store());
    List<OffsiteCopy> counted =
        archives().stream()
            .filter(copy -> copy.getConfirmedSequence() > 0)
            .filter(copy -> copy.getLocation().isEmpty() || here.isReportedAs(copy.getLocation()))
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
