// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.escrow.RecoveryKeyFlags;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.cli.io.ProgressIndicator;
import io.quorumkeep.client.recovery.OpenedBackupKeys;
import io.quorumkeep.v1.CreateBackupRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Commands about backups. A node restores them: 'quorumkeep restore'. */
public final class BackupCommands {
  private static final String BACKUP = "The backup: " + BackupLocations.FORM + ".";
  private static final String BACKUPS =
      "The location of the backups: " + BackupLocations.FORM + ".";
  private static final int READ_BYTES = 1 << 20;

  private BackupCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.of(
                "create",
                "Writes a full backup of the current state to a new location and verifies it.",
                "Nobody can read it without a recovery key: docs/operations/backup.md.")
            .filling(CreateBackupRequest.getDefaultInstance())
            .flag(
                "--to", "PLACE", BackupLocations.NEW + " {time} is replaced with the current time.")
            .last(Flag::required)
            .flag("--rate", "MIB", "The maximum read rate, in MiB per second. Default: no limit.")
            .field("--reason", CommonHelp.WHY)
            .does(invocation -> new BackupWriter(invocation).write()),
        FollowCommand.command(),
        RecoveryKeyFlags.addTo(
            CliCommand.of(
                    "verify",
                    "Verifies the integrity of a backup. With the recovery key, also decrypts"
                        + " all of it.",
                    "For a backup archive, checks that the log is continuous. Works offline.",
                    "With a cluster, also checks that the archive holds all that it confirmed.")
                .argument("BACKUP", BACKUP)
                .does(BackupCommands::verify)),
        RecoveryKeyFlags.addTo(
            CliCommand.of(
                    "unlock",
                    "Decrypts the keys of a backup for 'quorumkeep restore'. Works offline.",
                    "Anyone who has them and the backup has every key of the cluster.")
                .argument("BACKUP", BACKUP)
                .flag("--out", "FILE", "A new file that only you can read. Default: a pipe.")
                .does(BackupCommands::unlock)),
        BackupDrillCommand.command(),
        CliCommand.of(
                "copy",
                "Copies a backup to a new location and verifies the copy.",
                "Works offline.")
            .argument("FROM", BACKUP)
            .argument("TO", BackupLocations.NEW)
            .does(BackupCommands::copy),
        CliCommand.of(
                "expire",
                "Destroys the keys of backups that could restore erased key material.",
                "These backups become unreadable. At least one other backup must remain.")
            .argument("PLACE", BACKUPS)
            .flag("--yes", "", "Do not prompt for confirmation.")
            .does(invocation -> new BackupKeyShredder(invocation).run()),
        CliCommand.of(
                "prune", "Deletes all but the newest backups of each cluster.", "Works offline.")
            .argument("PLACE", BACKUPS)
            .flag("--keep", "NUMBER", "How many backups to keep.")
            .last(Flag::required)
            .flag(
                "--unfinished",
                "",
                "Also delete unfinished backups. Use only while no backup is running.")
            .flag(
                BackupInventory.SKIP_DAMAGED,
                "",
                "Exit with 0 even if a backup is damaged. It is not deleted.")
            .flag("--yes", "", "Do not prompt for confirmation.")
            .does(invocation -> new BackupPruner(invocation).delete()));
  }

  private static ExitCode verify(CommandContext invocation) throws IOException {
    BackupArchive archive = new BackupArchive(BackupLocations.at(invocation.argument(0)));
    if (archive.exists()) {
      return VerifyArchiveCommand.run(invocation, archive);
    }
    BackupFiles files = new BackupFiles(archive.store());
    try {
      var unused = files.description();
    } catch (BackupException e) {
      // An archive that has lost its whole log looks like a backup without a manifest.
      if (e.getCause() instanceof NoSuchFileException) {
        VerifyArchiveCommand.reportMissing(invocation, archive, e);
      }
      throw e;
    }
    BackupDescription description = verify(invocation, files);
    boolean opens = invocation.has("--recovery-key") || invocation.has("--share");
    if (opens) {
      open(invocation, files, description);
    }
    print(invocation, description, opens);
    return ExitCode.OK;
  }

  private static ExitCode copy(CommandContext invocation) throws IOException {
    Folder from = BackupLocations.at(invocation.argument(0));
    BackupFiles copy = new BackupFiles(BackupLocations.at(invocation.argument(1)));
    make(
        copy.folder(),
        to -> {
          for (String file : BackupFiles.IN_ORDER) {
            try (InputStream in = from.read(file)) {
              to.write(file, in::transferTo);
            }
          }
        });
    print(invocation, verify(invocation, copy), false);
    return ExitCode.OK;
  }

  /** Makes a folder and fills it, or leaves nothing and says why. */
  static void make(Folder folder, BackupLocations.Filling filling) {
    try {
      BackupLocations.make(folder, filling);
    } catch (IOException e) {
      throw new UsageException(
          "cannot create the backup " + folder + ": " + OutputTarget.reason(e), e);
    }
  }

  /** Reads all files, and shows how far it is. */
  static BackupDescription verify(CommandContext invocation, BackupFiles files) throws IOException {
    try (ProgressIndicator progress = new ProgressIndicator(invocation.terminal(), size(files))) {
      return files.verify(progress::at);
    }
  }

  /** 0 if there is no state: that is for the check to say. */
  private static long size(BackupFiles files) throws IOException {
    try {
      return files.folder().size(BackupFiles.STATE);
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  private static void open(
      CommandContext invocation, BackupFiles files, BackupDescription description)
      throws IOException {
    byte[] buffer = new byte[READ_BYTES];
    long total = 0;
    try (OpenedBackupKeys keys = RecoveryKeyFlags.key(invocation).openBackup(files.sealedKeys());
        InputStream rows = files.open(keys.cipher(description));
        ProgressIndicator progress = new ProgressIndicator(invocation.terminal(), size(files))) {
      for (int read = rows.read(buffer); read >= 0; read = rows.read(buffer)) {
        total += read;
        progress.at(total);
      }
    }
  }

  static void print(CommandContext invocation, BackupDescription description, boolean opens) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("clusterId", description.clusterId());
    values.put("cluster", description.cluster());
    values.put("time", description.takenAt().toString());
    values.put("index", description.index());
    values.put("auditSequence", description.auditSequence());
    values.put("epochs", description.epochs().toString());
    values.put("opened", opens);
    invocation.output().print(values);
  }

  private static ExitCode unlock(CommandContext invocation) throws IOException {
    return OutputTarget.ofSecret(
            invocation.terminal(), invocation.text("--out").orElse(InputFiles.STANDARD))
        .butNoTerminal(OutputTarget.NO_BYTES)
        .take(out -> {
          BackupArchive archive = new BackupArchive(BackupLocations.at(invocation.argument(0)));
          if (archive.exists()) {
            new BackupArchiveUnlocker(invocation, out).unlock(archive);
            return "";
          }
          BackupFiles files = new BackupFiles(archive.store());
          try (OpenedBackupKeys keys =
              RecoveryKeyFlags.key(invocation).openBackup(files.sealedKeys())) {
            out.write(keys.mapPayload(bytes -> bytes));
          }
          return "";
        });
  }
}
