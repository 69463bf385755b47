// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.ArchiveLocation;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.OffsiteCopy;
import java.io.IOException;
import java.util.List;

/**
 * What the cluster expects of an archive that is being checked.
 *
 * <p>A copy has the ID of its original, and an archive can lose its ID with its data. So the marks
 * that belong to an archive are those that were registered from its location. Only if several
 * archives take turns there, as removable disks do, does the ID tell them apart.
 */
final class ArchiveMarks {
  private static final int MAX_ID_LENGTH = 64;

  private final CommandContext invocation;
  private final GetClusterStatusResponse cluster;
  private final ArchiveLocation location;
  private final String storedId;

  /** Read {@code cluster} before the archive, because a running archiver advances both. */
  ArchiveMarks(CommandContext invocation, BackupArchive archive, GetClusterStatusResponse cluster) {
    this.invocation = invocation;
    this.cluster = cluster;
    this.location = ArchiveLocation.of(archive.store());
    this.storedId = storedId(invocation, archive);
  }

  static GetClusterStatusResponse status(CommandContext invocation) {
    return invocation.admin().getClusterStatus(GetClusterStatusRequest.getDefaultInstance());
  }

  /** Empty for a single backup, and if the ID is unreadable. */
  private static String storedId(CommandContext invocation, BackupArchive archive) {
    try {
      return archive.exists() ? BackupDrillCommand.line(archive.id(), MAX_ID_LENGTH) : "";
    } catch (IOException e) {
      invocation.message("warning: cannot read the archive's ID: " + OutputTarget.reason(e));
      return "";
    }
  }

  boolean isRegistered() {
    return archives(cluster).stream().anyMatch(this::isHere);
  }

  /** The last audit record that was confirmed from this location; 0 if there is none. */
  long confirmed() {
    return archives(cluster).stream()
        .filter(this::isOwn)
        .mapToLong(ArchiveMarks::reached)
        .max()
        .orElse(0);
  }

  /** A withdrawn mark is 0, but a second check must find the same loss as the first. */
  private static long reached(OffsiteCopy copy) {
    return Math.max(copy.getConfirmedSequence(), copy.getHighestSequence());
  }

  /**
   * An archive that was rolled back is whole in itself, so only its mark shows the loss.
   *
   * @param end the last audit record that can be restored
   * @throws BackupException if the archive lacks what was confirmed from this location
   */
  void requireReached(String clusterId, long end) {
    if (confirmed() > 0 && !clusterId.equals(cluster.getClusterId())) {
      throw new BackupException(
          "the archive at this location was replaced by a backup of cluster " + clusterId);
    }
    if (end < confirmed()) {
      throw new BackupException(
          ("the archive ends at audit record " + end + ", but it has confirmed " + confirmed())
              + ", so it was rolled back or has lost its last segments");
    }
    for (OffsiteCopy copy : archives(cluster)) {
      if (isOwn(copy) && !copy.getArchiveId().isEmpty() && !hasStoredId(copy)) {
        invocation.message(
            ("warning: " + copy.getName() + " was registered from here with another ID. If it is")
                + (" this archive, write " + copy.getArchiveId() + " to its file 'id', without a")
                + " newline. Otherwise run 'quorumkeep offsite forget' for it");
      } else if (hasStoredId(copy) && end < reached(copy)) {
        invocation.message(
            ("warning: " + describe(copy) + " has the same ID, and has confirmed audit record ")
                + (reached(copy) + ". Unless this is an older copy, it has lost data"));
      }
    }
  }

  /** The IDs to report as damaged, each in a record of its own. An empty one names no archive. */
  List<String> ids() {
    List<String> registered =
        archives(cluster).stream()
            .filter(copy -> isOwn(copy) || hasStoredId(copy))
            .map(OffsiteCopy::getArchiveId)
            .filter(id -> !id.isEmpty())
            .distinct()
            .toList();
    return registered.isEmpty() ? List.of(storedId) : registered;
  }

  /** After a failed check, says what has become of each mark that may be this archive's. */
  void explain() {
    try {
      List<OffsiteCopy> related =
          archives(status(invocation)).stream()
              .filter(copy -> isOwn(copy) || hasStoredId(copy) || mayBeHere(copy))
              .toList();
      related.forEach(copy -> invocation.message(explain(copy)));
      if (related.isEmpty()) {
        invocation.message("No archive is registered at " + location.name() + ".");
      }
    } catch (QuorumkeepException e) {
      invocation.message(
          "warning: it is unknown whether the cluster still counts it: " + e.getMessage());
    }
  }

  private static String explain(OffsiteCopy copy) {
    return copy.getConfirmedSequence() > 0
        ? ("warning: the cluster still counts " + describe(copy) + ". If that is this archive,")
            + " run 'quorumkeep offsite forget' for it, and follow to an empty location"
        : ("The cluster does not count " + describe(copy) + " until it has a new base. If its")
            + " archiver cannot add one, run 'quorumkeep offsite forget', follow to an empty"
            + " location, and then delete this one.";
  }

  private static String describe(OffsiteCopy copy) {
    return copy.getName() + (copy.getLocation().isEmpty() ? "" : " at " + copy.getLocation());
  }

  private boolean isOwn(OffsiteCopy copy) {
    return isHere(copy)
        && (hasStoredId(copy)
            || archives(cluster).stream().noneMatch(other -> isHere(other) && hasStoredId(other)));
  }

  private boolean isHere(OffsiteCopy copy) {
    return location.isReportedAs(copy.getLocation()) || location.isLinkedTo(copy.getLocation());
  }

  /** An archiver of 0.3 reports no location. */
  private static boolean mayBeHere(OffsiteCopy copy) {
    return copy.getLocation().isEmpty() && copy.getConfirmedSequence() > 0;
  }

  private boolean hasStoredId(OffsiteCopy copy) {
    return !storedId.isEmpty() && copy.getArchiveId().equals(storedId);
  }

  private static List<OffsiteCopy> archives(GetClusterStatusResponse status) {
    return status.getOffsite().getCopiesList().stream()
        .filter(copy -> copy.getName().startsWith("archives/"))
        .toList();
  }
}
