// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.cluster.backup.BackupLogFeed;
import io.quorumkeep.node.cluster.backup.BackupSessions;
import io.quorumkeep.v1.CreateBackupRequest;
import io.quorumkeep.v1.CreateBackupResponse;
import io.quorumkeep.v1.ReadBackupRequest;
import io.quorumkeep.v1.ReadBackupResponse;
import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.ReadLogResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** The operations of {@code BackupService}. */
public final class BackupOperations {
  private static final Pattern NAME = Pattern.compile("[^/ ]{1,64}/[0-9a-f]{32}");

  private BackupOperations() {}

  public static OperationGroup<BackupSessions> group() {
    OperationGroup<BackupSessions> to = new OperationGroup<>();
    to.longQuestion(
        CreateBackupRequest.getDefaultInstance(),
        CreateBackupResponse.getDefaultInstance(),
        request -> {
          var unused = RequestFieldParser.reason(request.getReason());
          return (visibility, backups) ->
              backups.begin().thenApply(begun -> message(begun, backups.cloneSources()));
        });
    to.add(
        ReadBackupRequest.getDefaultInstance(),
        ReadBackupResponse.getDefaultInstance(),
        new Read());
    return to;
  }

  public static OperationGroup<BackupLogFeed> logGroup() {
    OperationGroup<BackupLogFeed> to = new OperationGroup<>();
    to.add(
        ReadLogRequest.getDefaultInstance(),
        ReadLogResponse.getDefaultInstance(),
        new ReadLogOperation());
    return to;
  }

  private static CreateBackupResponse message(
      BackupSessions.Started begun, List<String> cloneSources) {
    return CreateBackupResponse.newBuilder()
        .addAllCloneSources(cloneSources)
        .setBackup(begun.name())
        .setDescription(begun.description().text())
        .setSealedKeys(UnsafeByteOperations.unsafeWrap(begun.sealedKeys()))
        .build();
  }

  /** Goes past the log: there is a part for each megabyte, and all of them are encrypted. */
  private static final class Read
      implements LocalOperation<ReadBackupRequest, ReadBackupResponse, BackupSessions> {
    @Override
    public CompletableFuture<Done<ReadBackupRequest, ReadBackupResponse>> answerHere(
        ReadBackupRequest request, BackupSessions backups) {
      if (!NAME.matcher(request.getBackup()).matches() || request.getPart() < 0) {
        return CompletableFuture.failedFuture(
            RequestRejectedException.ofField(
                ErrorCatalog.INVALID_ARGUMENT,
                "backup",
                "specify the backup name that CreateBackup returned, and a part number of at"
                    + " least 0"));
      }
      return backups
          .read(request.getBackup(), request.getPart())
          .thenApply(piece -> {
            if (piece == null) {
              throw RequestRejectedException.of(
                  ErrorCatalog.BACKUP_NOT_FOUND, "no node has this part of this backup");
            }
            return new Done<>(
                ReadBackupResponse.newBuilder()
                    .setContent(piece.content())
                    .setLast(piece.last())
                    .setProgress(piece.progress())
                    .build(),
                null);
          });
    }
  }
}
