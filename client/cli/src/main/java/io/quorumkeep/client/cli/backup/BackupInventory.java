// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.OutputTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The backups in one place. One that is damaged is named, and does not hold up the others. */
final class BackupInventory {
  static final String SKIP_DAMAGED = "--skip-damaged";

  private final CommandContext invocation;
  private final Folder place;
  private final List<Folder> unfinished = new ArrayList<>();
  private int damaged;
  private int failures;

  BackupInventory(CommandContext invocation) {
    this.invocation = invocation;
    this.place = BackupLocations.at(invocation.argument(0));
  }

  /** A backup that is complete, but for its keys, which may have been destroyed. */
  record Backup(Folder folder, BackupDescription description, boolean hasKeys) {}

  /** What is done with each folder. */
  @FunctionalInterface
  interface Step {
    void take(Folder folder) throws IOException;
  }

  Folder place() {
    return place;
  }

  /** Those that say what they are. */
  List<Backup> complete() throws IOException {
    return complete(place.folders());
  }

  /** Those that say what they are, also if they were deleted and the place has kept them. */
  List<Backup> kept() throws IOException {
    return complete(place.kept());
  }

  private List<Backup> complete(List<Folder> folders) {
    List<Backup> backups = new ArrayList<>();
    each(
        folders,
        folder -> {
          Set<String> files = folder.files();
          if (files.contains(BackupFiles.MANIFEST)) {
            backups.add(
                new Backup(
                    folder,
                    new BackupFiles(folder).description(),
                    files.contains(BackupFiles.KEYS)));
          } else if (BackupFiles.areUnfinished(files)) {
            unfinished.add(folder);
          }
        });
    return backups;
  }

  /** What interrupted backups have left, as far as it was seen with the others. */
  List<Folder> unfinished() {
    return unfinished;
  }

  void each(Collection<Folder> folders, Step step) {
    for (Folder folder : folders) {
      try {
        step.take(folder);
      } catch (IOException e) {
        fail(folder, OutputTarget.reason(e));
      } catch (BackupException e) {
        damaged++;
        leave(folder, String.valueOf(e.getMessage()));
      }
    }
  }

  void fail(Folder folder, String reason) {
    failures++;
    leave(folder, reason);
  }

  private void leave(Folder folder, String reason) {
    invocation.message("left " + folder + " as it is: " + reason);
  }

  /** How the command ends, when all was done that could be. */
  ExitCode result() {
    return failures == 0 && (damaged == 0 || invocation.has(SKIP_DAMAGED))
        ? ExitCode.OK
        : ExitCode.VERIFICATION_FAILED;
  }
}
