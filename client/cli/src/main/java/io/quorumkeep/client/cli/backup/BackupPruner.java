// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Deletes all but the newest backups of each cluster in a directory. */
final class BackupPruner {
  private final CommandContext invocation;
  private final BackupInventory backups;
  private final int keep;

  BackupPruner(CommandContext invocation) {
    this.invocation = invocation;
    this.backups = new BackupInventory(invocation);
    this.keep = keep(invocation.text("--keep").orElseThrow());
  }

  private static int keep(String text) {
    if (!text.matches("[1-9][0-9]{0,4}")) {
      throw new UsageException("--keep must be at least 1");
    }
    return Integer.parseInt(text);
  }

  ExitCode delete() throws IOException {
    boolean alsoUnfinished = invocation.has("--unfinished");
    Set<Folder> old = new LinkedHashSet<>(beyondThoseKept(backups.complete()));
    if (alsoUnfinished) {
      old.addAll(backups.unfinished());
      old.addAll(backups.place().begun(BackupFiles.STATE));
    }
    if (old.isEmpty()) {
      invocation.message("there is nothing to delete in " + backups.place());
      return backups.result();
    }
    invocation.confirm(
        old.size() + " backups in " + backups.place() + " will be deleted permanently.",
        BackupLocations.lastPart(backups.place()));
    backups.each(
        old,
        folder -> {
          if (alsoUnfinished) {
            folder.abandon(BackupFiles.STATE);
          }
          delete(folder);
          invocation.message("deleted " + folder);
        });
    return backups.result();
  }

  private List<Folder> beyondThoseKept(List<BackupInventory.Backup> whole) {
    whole.sort(
        Comparator.comparing((BackupInventory.Backup backup) -> backup.description().takenAt())
            .reversed());
    List<Folder> old = new ArrayList<>();
    Map<String, Integer> kept = new HashMap<>();
    for (BackupInventory.Backup backup : whole) {
      String cluster = backup.description().clusterId();
      if (kept.getOrDefault(cluster, 0) >= keep) {
        old.add(backup.folder());
      } else if (backup.hasKeys()) {
        // One without its keys is of no use, so it does not count.
        kept.merge(cluster, 1, Integer::sum);
      }
    }
    return old;
  }

  /** The manifest first: what is left after a crash then counts as unfinished. */
  private static void delete(Folder folder) throws IOException {
    for (String file : List.of(BackupFiles.MANIFEST, BackupFiles.KEYS)) {
      if (folder.files().contains(file)) {
        folder.delete(file);
      }
    }
    folder.remove();
  }
}
