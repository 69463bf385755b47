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
import io.quorumkeep.v1.RecordDrillRequest;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code quorumkeep backup verify}, given a backup archive. */
final class VerifyArchiveCommand {
  private VerifyArchiveCommand() {}

  static ExitCode run(CommandContext invocation, BackupArchive archive) throws IOException {
    if (invocation.has("--recovery-key") || invocation.has("--share")) {
      throw new UsageException(
          "to test an archive with the recovery key, use 'quorumkeep backup drill'");
    }
    ArchiveVerifier.Result result;
    try {
      result = ArchiveVerifier.verify(archive);
    } catch (BackupException e) {
      withdrawMark(invocation, archive, e);
      throw e;
    }
    ArchiveCatalog catalog = result.head().catalog();
    List<ArchiveVerifier.Range> ranges = result.ranges();
    ArchivePosition end = ranges.get(ranges.size() - 1).to();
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

  /**
   * A copy has the same ID, but its damage says nothing about the archive that the cluster counts.
   */
  static void withdrawMark(
      CommandContext invocation, BackupArchive archive, BackupException damage) {
    try {
      DamagedArchive damaged = new DamagedArchive(invocation, archive);
      if (damaged.isRegistered() && (!archive.exists() || ArchiveVerifier.isEndDamaged(archive))) {
        RecordDrillRequest.Builder failure =
            RecordDrillRequest.newBuilder()
                .setExercise("backup verify")
                .setOutcome(DrillOutcome.DRILL_OUTCOME_FAILED)
                .setFindings(
                    BackupDrillCommand.line(
                        String.valueOf(damage.getMessage()), BackupDrillCommand.MAX_FINDINGS));
        for (String id : damaged.ids()) {
          invocation.admin().recordDrill(failure.setDamagedArchiveId(id).build());
        }
        if (!damaged.warnIfStillCounted()) {
          invocation.message("The cluster does not count this archive until it has a new base.");
        }
      }
    } catch (QuorumkeepException | UsageException | IOException e) {
      invocation.message(
          "warning: the cluster may still count an archive at this location: " + e.getMessage());
    }
  }
}
