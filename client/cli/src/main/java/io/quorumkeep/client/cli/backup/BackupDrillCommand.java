// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupDrill;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.escrow.RecoveryKeyFlags;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.recovery.OpenedBackupKeys;
import io.quorumkeep.client.recovery.RecoveryException;
import io.quorumkeep.client.recovery.RecoveryKey;
import io.quorumkeep.common.Feature;
import io.quorumkeep.v1.DrillOutcome;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.RecordDrillRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.ServiceLoader;

/** Runs a {@link BackupDrill}, and records its outcome in the cluster. */
final class BackupDrillCommand {
  private static final int MAX_EXERCISE = 256;
  static final int MAX_FINDINGS = 1_024;

  private final CommandContext invocation;
  private final boolean records;
  private String recoveryKey = "";
  private final Instant began = Instant.now().truncatedTo(ChronoUnit.MILLIS);
  private final long beganNanos = System.nanoTime();

  private BackupDrillCommand(CommandContext invocation) {
    this.invocation = invocation;
    this.records = !invocation.has("--no-record");
  }

  static CliCommand command() {
    return RecoveryKeyFlags.addTo(
        CliCommand.of(
                "drill",
                "Restores into a temporary directory, and opens every living key version.",
                "Records the outcome in the cluster. Changes no backup, and fences nothing.")
            .argument("BACKUP", "The backup or backup archive: " + BackupLocations.FORM + ".")
            .flag(
                "--temp-dir", "DIR", "A directory with room for the state. Default: the system's.")
            .flag("--no-record", "", "Work offline, and record nothing.")
            .does(invocation -> new BackupDrillCommand(invocation).run()));
  }

  private ExitCode run() {
    BackupDrill drill =
        ServiceLoader.load(BackupDrill.class)
            .findFirst()
            .orElseThrow(
                () -> new UsageException("a drill needs the server's jars on the class path"));
    Path parent =
        Path.of(invocation.text("--temp-dir").orElse(System.getProperty("java.io.tmpdir")));
    if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
      throw new UsageException(parent + " is not a writable directory; set --temp-dir");
    }
    ObjectStore backup = BackupLocations.at(invocation.argument(0));
    RecoveryKey key = RecoveryKeyFlags.key(invocation);
    GetClusterStatusResponse cluster =
        records ? status() : GetClusterStatusResponse.getDefaultInstance();
    ArchiveMarks marks = new ArchiveMarks(invocation, new BackupArchive(backup), cluster);
    String clusterId = cluster.getClusterId();
    BackupDrill.Result result;
    try {
      result =
          drill.run(
              backup,
              keys -> unseal(key, keys, cluster.getFeatureLevel()),
              parent,
              invocation::message);
      marks.requireReached(result.clusterId(), result.auditSequence());
    } catch (BackupException | RecoveryException | IOException | UncheckedIOException e) {
      // The message of a file system error may be no more than a path.
      String findings =
          e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
      invocation.message("error: the drill failed: " + findings);
      boolean withdraws =
          Feature.DRILL_DAMAGE_REPORTS.isEnabledAt(cluster.getFeatureLevel())
              && e instanceof BackupException failure
              && !failure.isOfStore();
      if (withdraws) {
        try {
          marks.ids().forEach(id -> record(DrillOutcome.DRILL_OUTCOME_FAILED, findings, id));
        } finally {
          marks.explain();
        }
      } else {
        record(DrillOutcome.DRILL_OUTCOME_FAILED, findings, "");
      }
      return ExitCode.VERIFICATION_FAILED;
    }
    print(result);
    if (records && !clusterId.equals(result.clusterId())) {
      throw new UsageException(
          "nothing was recorded, because this is not a backup of cluster "
              + clusterId
              + "; connect to its own cluster, or use --no-record");
    }
    record(
        DrillOutcome.DRILL_OUTCOME_PASSED,
        "restored to audit record "
            + result.auditSequence()
            + " of "
            + result.time()
            + "; opened all "
            + result.versions()
            + " living versions",
        "");
    return ExitCode.OK;
  }

  private GetClusterStatusResponse status() {
    try {
      return ArchiveMarks.status(invocation);
    } catch (UsageException e) {
      throw new UsageException(e.getMessage() + "; to drill offline, use --no-record", e);
    }
  }

  private byte[] unseal(RecoveryKey key, byte[] keys, int level) {
    if (Feature.DRILLED_RECOVERY_KEYS.isEnabledAt(level)) {
      key.namesIn(keys).forEach(name -> recoveryKey = name);
    }
    try (OpenedBackupKeys opened = key.openBackup(keys)) {
      return opened.mapPayload(byte[]::clone);
    }
  }

  private void print(BackupDrill.Result result) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("clusterId", result.clusterId());
    values.put("time", result.time().toString());
    values.put("auditSequence", result.auditSequence());
    values.put("openedVersions", result.versions());
    invocation.output().print(values);
  }

  private void record(DrillOutcome outcome, String findings, String damagedArchiveId) {
    if (!records) {
      return;
    }
    Duration took = Duration.ofNanos(System.nanoTime() - beganNanos).truncatedTo(ChronoUnit.MILLIS);
    RecordDrillRequest request =
        RecordDrillRequest.newBuilder()
            .setExercise(line("backup drill of " + invocation.argument(0), MAX_EXERCISE))
            .setOutcome(outcome)
            .setRecoveryKey(recoveryKey)
            .setDamagedArchiveId(damagedArchiveId)
            .setStartTime(Times.timestamp(began))
            .setDuration(Times.duration(took))
            .setFindings(line(findings, MAX_FINDINGS))
            .build();
    long sequence = invocation.admin().recordDrill(request).getRecord().getSequence();
    invocation.message("recorded as audit record " + sequence);
  }

  static String line(String text, int maxLength) {
    String line = text.replaceAll("\\p{Cc}", " ");
    return line.length() <= maxLength ? line : line.substring(0, maxLength - 1) + "…";
  }
}
