// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.ErasureServiceGrpc;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.ListErasuresRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Ends what backups know of erased epochs: it destroys their small file of keys, without which the
 * rest is useless wherever copies of it are.
 */
final class BackupKeyShredder {
  private final CommandContext invocation;
  private final BackupInventory backups;

  BackupKeyShredder(CommandContext invocation) {
    this.invocation = invocation;
    this.backups = new BackupInventory(invocation);
  }

  ExitCode run() throws IOException {
    String clusterId =
        invocation
            .admin()
            .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
            .getClusterId();
    int erased = lastErasedEpoch();
    if (erased == 0) {
      invocation.message("the cluster has not erased anything yet");
      return ExitCode.OK;
    }
    List<Folder> expired = new ArrayList<>();
    int left = 0;
    for (BackupInventory.Backup backup : backups.kept()) {
      if (backup.hasKeys() && backup.description().clusterId().equals(clusterId)) {
        if (backup.description().epochs().stream().anyMatch(epoch -> epoch <= erased)) {
          expired.add(backup.folder());
        } else if (!backup.folder().isPast()) {
          left++;
        }
      }
    }
    for (Folder folder : backups.unfinished()) {
      addUnfinished(folder, expired);
    }
    if (expired.isEmpty()) {
      if (backups.result() == ExitCode.OK) {
        invocation.message("no backup in " + backups.place() + " holds anything that was erased");
      }
      return backups.result();
    }
    if (left == 0) {
      throw new UsageException(
          "no backup of this cluster would be left; create one first with 'quorumkeep backup"
              + " create'");
    }
    invocation.confirm(
        expired.size() + " backups in " + backups.place() + " will become permanently unreadable.",
        BackupLocations.lastPart(backups.place()));
    backups.each(
        expired,
        folder -> {
          folder.destroy(BackupFiles.KEYS);
          invocation.message("destroyed the keys of " + folder);
        });
    return backups.result();
  }

  /** Nobody knows what its keys open. One that is visible may be made at this moment. */
  private void addUnfinished(Folder folder, List<Folder> expired) throws IOException {
    if (folder.files().stream().anyMatch(file -> file.startsWith(BackupFiles.KEYS))) {
      if (folder.isPast()) {
        expired.add(folder);
      } else {
        backups.fail(
            folder,
            "it is unfinished and may contain erased material; 'quorumkeep backup prune"
                + " --unfinished' deletes it");
      }
    }
  }

  /** 0 if there was no erasure. */
  private int lastErasedEpoch() {
    return invocation
        .admin()
        .call(
            ErasureServiceGrpc.getListErasuresMethod(),
            ListErasuresRequest.newBuilder().setPageSize(1).build())
        .getCertificatesList()
        .stream()
        .mapToInt(ErasureCertificate::getEpoch)
        .max()
        .orElse(0);
  }
}
