// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.ReadLogResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** Moves log entries from the cluster into segments. */
final class LogShipper {
  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(10);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** A node that has just joined lacks entries that the others still have. */
  private static final int PURGED_RESPONSES = 7;

  private final BackupArchive archive;
  private final ArchiveWriter writer;
  private final Archiver.Ports ports;
  private final ArchiverTask<ReadLogResponse> read;
  private ReadLogRequest request = ReadLogRequest.getDefaultInstance();
  private Instant flushAt = Instant.MIN;
  private int purged;
  private boolean clusterChecked;
  private int featureLevel;

  LogShipper(BackupArchive archive, ArchiveWriter writer, Archiver.Ports ports) {
    this.archive = archive;
    this.writer = writer;
    this.ports = ports;
    this.read = new ArchiverTask<>("read the log", RETRY_INTERVAL, ports);
  }

  /** Whether the cluster is known to be the archive's. */
  boolean hasCheckedCluster() {
    return clusterChecked;
  }

  /** The highest that a node has named; 0 if none has. */
  int featureLevel() {
    return featureLevel;
  }

  /** Whether the cluster no longer has the entries that follow the archive's end. */
  boolean isPurged(ArchiveCatalog catalog) {
    return purged >= PURGED_RESPONSES && request.getAfterIndex() == catalog.end().index();
  }

  /** Asks for the next entries, unless a request is in flight. */
  void request(ArchiveCatalog catalog) {
    if (!read.isReady()) {
      return;
    }
    ArchivePosition end = catalog.end();
    if (end.index() != request.getAfterIndex()) {
      purged = 0;
    }
    request =
        ReadLogRequest.newBuilder()
            .setClusterId(catalog.clusterId())
            .setAfterIndex(end.index())
            .setAuditSequence(end.auditSequence())
            .setAuditHead(end.auditHead())
            .setEpoch(catalog.epoch())
            .setAwaitChange(ports.clock().instant().isBefore(flushAt))
            .build();
    read.start(ports.cluster().readLog(request));
  }

  /** Writes the entries that have arrived, if any. */
  void receive(ArchiveCatalog catalog) throws IOException {
    ReadLogResponse response = read.poll();
    if (response == null) {
      return;
    }
    requireSameCluster(catalog, response.getClusterId());
    if (response.getDiverged()) {
      throw new BackupException(
          "the archive "
              + archive.store()
              + " has audit records that the cluster lacks, so"
              + " the cluster was rolled back; restore the archive, or follow to a new location");
    }
    clusterChecked = true;
    featureLevel = Math.max(featureLevel, response.getFeatureLevel());
    if (request.getAfterIndex() != catalog.end().index()) {
      return;
    }
    Instant now = ports.clock().instant();
    if (response.getPurged()) {
      if (++purged >= PURGED_RESPONSES) {
        read.pause(RETRY_INTERVAL);
      }
    } else if (!response.getChunk().isEmpty()) {
      boolean written = append(catalog, response);
      // If another archiver's segment won, it may be an old one.
      Duration interval = written ? FLUSH_INTERVAL : RETRY_INTERVAL;
      flushAt = response.getMore() ? now : now.plus(interval);
    } else if (!request.getAwaitChange()) {
      flushAt = now.plus(RETRY_INTERVAL);
    }
  }

  private boolean append(ArchiveCatalog catalog, ReadLogResponse response) throws IOException {
    LogChunk chunk = LogChunk.decode(response.getChunk());
    ArchiveCatalog next = catalog.withEnd(chunk.header().end());
    int epoch = chunk.header().epoch();
    if (epoch > catalog.epoch()) {
      next = next.withEpoch(epoch);
      // A base can overtake the log. The pruner has then run already, and the secret would stay.
      if (ArchiveCatalog.needsKey(catalog.bases(), epoch)) {
        try {
          next = next.withKey(archive.putKey(epoch, response.getSealedKeys().toByteArray()));
        } catch (BackupArchive.SupersededException e) {
          writer.reload();
          return false;
        }
      }
    }
    writer.append(next, chunk);
    return next.equals(writer.catalog());
  }

  void requireSameCluster(ArchiveCatalog catalog, String clusterId) {
    if (!catalog.clusterId().equals(clusterId)) {
      throw new BackupException(
          "the archive "
              + archive.store()
              + " belongs to cluster "
              + catalog.clusterId()
              + ", not to "
              + clusterId
              + "; choose a new location");
    }
  }
}
