// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.v1.CreateBackupResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Takes one base backup at a time: starts it, copies it, and reads it back. */
final class BaseBackupJob {
  private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

  private final BackupArchive archive;
  private final ArchivedCluster cluster;
  private final ArchiverTask<Started> start;
  private final ArchiverTask<BackupDescription> copy;
  private @Nullable Started started;
  private boolean complete;

  private record Started(CreateBackupResponse response, ArchiveCatalog.Base base) {}

  BaseBackupJob(BackupArchive archive, Archiver.Ports ports) {
    this.archive = archive;
    this.cluster = ports.cluster();
    this.start = new ArchiverTask<>("start a base backup", MAX_BACKOFF, ports);
    this.copy = new ArchiverTask<>("write a base backup", MAX_BACKOFF, ports);
  }

  /** Starts a base, unless one is in progress. */
  void request(long firstSegment) {
    if (started == null && start.isReady() && copy.isReady()) {
      start.start(cluster.createBackup().thenApply(response -> describe(response, firstSegment)));
    }
  }

  private static Started describe(CreateBackupResponse response, long firstSegment) {
    BackupDescription description = BackupDescription.parse(response.getDescription());
    String keysDigest = BinaryFormat.sha256(response.getSealedKeys().toByteArray());
    return new Started(response, new ArchiveCatalog.Base(description, keysDigest, firstSegment));
  }

  /** The base in progress, which may be complete. */
  ArchiveCatalog.@Nullable Base poll() {
    if (started == null) {
      started = start.poll();
    } else if (copy.isRunning()) {
      complete = copy.poll() != null;
      if (!complete && !copy.isRunning()) {
        reset();
      }
    }
    return started == null ? null : started.base();
  }

  boolean isComplete() {
    return complete;
  }

  /** The recovery keys that open the base in progress. */
  Set<String> recipients() {
    return cluster.recipientsOf(
        Objects.requireNonNull(started).response().getSealedKeys().toByteArray());
  }

  /** Begins to copy, or gives the base up if it has a secret before {@code neededEpoch}. */
  void copy(int neededEpoch) {
    Started backup = started;
    if (backup == null || complete || copy.isRunning()) {
      return;
    }
    if (backup.base().oldestEpoch() < neededEpoch) {
      reset();
    } else {
      copy.start(write(backup.base(), backup.response()));
    }
  }

  private CompletableFuture<BackupDescription> write(
      ArchiveCatalog.Base base, CreateBackupResponse response) {
    return copy.inBackground(() -> archive.putKeys(base, response.getSealedKeys().toByteArray()))
        .thenCompose(folder -> cluster.copyBackup(response, folder))
        .thenCompose(copied -> copy.inBackground(() -> verify(base)))
        .exceptionallyCompose(
            failure -> copy.inBackground(() -> discard(archive.folderOf(base), failure)));
  }

  /**
   * A restore from a base also reads the segments that were written while it was copied. A new base
   * ends a report of damage, so those must be intact too.
   */
  private BackupDescription verify(ArchiveCatalog.Base base) throws IOException {
    BackupDescription description = BaseReader.verifyNew(archive, base);
    ArchiveSegment head = archive.requireHead();
    if (!ArchiveCatalog.isNewer(head.catalog().bases(), base.index())) {
      // Another archiver was faster, so this base will not be added.
      return description;
    }
    ArchiveCatalog.Base added = head.catalog().withBase(base).newestBase().orElseThrow();
    ArchiveLogReader log = new ArchiveLogReader(archive, added, head);
    while (log.next() != null) {
      // Reading a segment checks it.
    }
    return description;
  }

  private static BackupDescription discard(ObjectStore folder, Throwable failure) {
    try {
      ArchivePruner.destroyBase(folder);
    } catch (IOException e) {
      CompletionExceptions.unwrap(failure).addSuppressed(e);
    }
    throw new CompletionException(CompletionExceptions.unwrap(failure));
  }

  void reset() {
    started = null;
    complete = false;
  }
}
