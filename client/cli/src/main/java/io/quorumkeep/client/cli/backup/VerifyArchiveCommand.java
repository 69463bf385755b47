// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.ArchiveCatalog;
import io.quorumkeep.backup.ArchivePosition;
import io.quorumkeep.backup.ArchiveVerifier;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.DrillOutcome;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.RecordDrillRequest;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code quorumkeep backup verify}, given a backup archive. */
final class VerifyArchiveCommand {
  private VerifyArchiveCommand() {}

  static ExitCode run(CommandContext invocation, BackupArchive archive) throws IOException {
    if (invocation.has("--recovery-key") || invocation.has("--share")) {
      throw new UsageException(
          "to test an archive with the recovery key, use 'quorumkeep backup drill'");
    }
    ArchiveVerifier.Result result = verify(invocation, archive);
    ArchiveCatalog catalog = result.head().catalog();
    List<ArchiveVerifier.Range> ranges = result.ranges();
    ArchivePosition end = endOf(result);
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("clusterId", catalog.clusterId());
    values.put("cluster", catalog.bases().get(0).description().cluster());
    values.put("bases", catalog.bases().size());
    values.put("segments", result.segments());
    values.put("gaps", ranges.size() - 1);
    values.put("earliestTime", ranges.get(0).from().time().toString());
    values.put("time", end.time().toString());
    values.put("index", end.index());
    values.put("auditSequence", end.auditSequence());
    values.put("auditHead", end.auditHead());
    values.put("closed", result.head().isClosingMarker());
    invocation.output().print(values);
    for (int i = 1; i < ranges.size(); i++) {
      invocation.message(
          "no point between "
              + ranges.get(i - 1).to().time()
              + " and "
              + ranges.get(i).from().time()
              + " can be restored: the archive lacks that part of the log");
    }
    if (!catalog.isRestorableToEnd()) {
      invocation.message(
          "warning: nothing after "
              + end.time()
              + " can be restored until 'backup follow' completes a new base");
    }
    return ExitCode.OK;
  }

  private static ArchiveVerifier.Result verify(CommandContext invocation, BackupArchive archive)
      throws IOException {
    ArchiveMarks marks = marks(invocation, archive);
    ArchiveVerifier.Result result;
    try {
      result = ArchiveVerifier.verify(archive);
    } catch (BackupException e) {
      if (marks != null && (!marks.isRegistered() || isEndDamaged(invocation, archive, marks))) {
        withdraw(invocation, marks, e);
      }
      throw e;
    }
    if (marks != null) {
      try {
        marks.requireReached(result.head().catalog().clusterId(), endOf(result).auditSequence());
      } catch (BackupException e) {
        withdraw(invocation, marks, e);
        throw e;
      }
    }
    return result;
  }

  private static ArchivePosition endOf(ArchiveVerifier.Result result) {
    return result.ranges().get(result.ranges().size() - 1).to();
  }

  /** Damage to older bases alone withdraws no mark. */
  private static boolean isEndDamaged(
      CommandContext invocation, BackupArchive archive, ArchiveMarks marks) {
    try {
      return ArchiveVerifier.isEndDamaged(archive, marks.confirmed());
    } catch (IOException e) {
      invocation.message("warning: the cluster may still count this archive: " + e.getMessage());
      return false;
    }
  }

  /** For a location with neither a backup nor an archive, where an archive may have been. */
  static void reportMissing(CommandContext invocation, BackupArchive archive, BackupException why) {
    ArchiveMarks marks = marks(invocation, archive);
    if (marks != null) {
      withdraw(invocation, marks, why);
    }
  }

  /** Null without a cluster, which this command does not need. */
  private static @Nullable ArchiveMarks marks(CommandContext invocation, BackupArchive archive) {
    GetClusterStatusResponse cluster;
    try {
      cluster = ArchiveMarks.status(invocation);
    } catch (RuntimeException e) {
      // After a disaster, the settings may name lost nodes or lost certificates.
      invocation.message("note: checking without the cluster: " + e.getMessage());
      return null;
    }
    return new ArchiveMarks(invocation, archive, cluster);
  }

  /**
   * A copy has the same ID, but its damage says nothing about the archive that the cluster counts.
   */
  private static void withdraw(
      CommandContext invocation, ArchiveMarks marks, BackupException damage) {
    RecordDrillRequest.Builder failure =
        RecordDrillRequest.newBuilder()
            .setExercise("backup verify")
            .setOutcome(DrillOutcome.DRILL_OUTCOME_FAILED)
            .setFindings(
                BackupDrillCommand.line(
                    String.valueOf(damage.getMessage()), BackupDrillCommand.MAX_FINDINGS));
    try {
      if (marks.isRegistered()) {
        for (String id : marks.ids()) {
          invocation.admin().recordDrill(failure.setDamagedArchiveId(id).build());
        }
      }
    } catch (QuorumkeepException e) {
      invocation.message("warning: the failure was not recorded: " + e.getMessage());
    }
    marks.explain();
  }
}
