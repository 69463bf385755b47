// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.ConfirmOffsiteResponse;
import io.quorumkeep.v1.CreateBackupResponse;
import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.ReadLogResponse;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The cluster, as an archiver sees it. No method blocks, and every future completes. */
public interface ArchivedCluster {
  CompletableFuture<ReadLogResponse> readLog(ReadLogRequest request);

  CompletableFuture<CreateBackupResponse> createBackup();

  /** Writes the state and the manifest of a started backup into a folder that has its keys. */
  CompletableFuture<?> copyBackup(CreateBackupResponse backup, Folder target);

  CompletableFuture<ConfirmOffsiteResponse> confirm(ConfirmOffsiteRequest request);

  /** The {@link RecoveryKeyName} of each key that opens sealed keys. This calls no node. */
  Set<String> recipientsOf(byte[] sealedKeys);
}
