// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import com.google.protobuf.ByteString;
import io.quorumkeep.backup.ArchiveCatalog;
import io.quorumkeep.backup.ArchivePosition;
import io.quorumkeep.backup.ArchiveSegment;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.LogChunk;
import io.quorumkeep.client.recovery.OpenedBackupKeys;
import io.quorumkeep.client.recovery.RecoveryKey;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.node.crypto.BackupKey;
import io.quorumkeep.node.crypto.BackupLogKey;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.state.codec.LogCodec;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Appends key uses to a backup archive, faster than a cluster would serve them. Each use gets its
 * own log entry, which is the slowest to replay. The chunks repeat the last real chain head.
 */
final class GeneratedLog {
  private static final int SEGMENT_SECONDS = 10;
  private static final Origin CALLER =
      new Origin(new Principal(LocalCluster.principal(LocalCluster.ADMIN)), "127.0.0.1:4711");

  private final SystemEntropy entropy = new SystemEntropy();
  private final SplittableRandom random = new SplittableRandom(1);
  private final BackupArchive archive;
  private final long keys;
  private final int usesPerSecond;

  /** The uses are spread over so many keys of {@link ClusterPopulator}. */
  GeneratedLog(BackupArchive archive, long keys, int usesPerSecond) {
    this.archive = archive;
    this.keys = keys;
    this.usesPerSecond = usesPerSecond;
  }

  /** Returns the audit record that a restore must reach. */
  long append(Duration length, RecoveryKey recoveryKey) throws IOException {
    ArchiveSegment head = archive.requireHead();
    ArchiveCatalog catalog = head.catalog();
    ArchiveCatalog.Base base = catalog.newestBase().orElseThrow();
    try (OpenedBackupKeys opened = recoveryKey.openBackup(archive.base(base).sealedKeys());
        SecretBytes payload = SecretBytes.takeOwnership(opened.mapPayload(byte[]::clone));
        EpochSecrets secrets = new EpochSecrets()) {
      BackupKey.read(payload, secrets).close();
      try (BackupLogKey key = new BackupLogKey(secrets, catalog.epoch(), catalog.clusterId())) {
        for (long second = 0; second < length.toSeconds(); second += SEGMENT_SECONDS) {
          head = next(head, base.description().term(), key);
          ChaosInvariants.require(archive.put(head), "a follower still writes to the archive");
        }
      }
    }
    return catalog.end().auditSequence() + length.toSeconds() * usesPerSecond;
  }

  private ArchiveSegment next(ArchiveSegment head, long term, BackupLogKey key) {
    ArchiveCatalog catalog = head.catalog();
    ArchivePosition start = catalog.end();
    List<LogChunk.Entry> entries = new ArrayList<>();
    for (int i = 1; i <= SEGMENT_SECONDS * usesPerSecond; i++) {
      long index = start.index() + i;
      Instant time = start.time().plusMillis(1_000L * i / usesPerSecond);
      entries.add(new LogChunk.Entry(term, index, LogCodec.encodeEntry(time, List.of(use(index)))));
    }
    ArchivePosition end =
        new ArchivePosition(
            start.index() + entries.size(),
            start.time().plusSeconds(SEGMENT_SECONDS),
            start.auditSequence(),
            start.auditHead());
    LogChunk.Header header =
        new LogChunk.Header(catalog.clusterId(), catalog.epoch(), start.index(), end);
    byte[] ciphertext = key.seal(header.encode(), LogChunk.encodeEntries(entries), entropy);
    return new ArchiveSegment(
        head.number() + 1,
        head.digest(),
        catalog.withEnd(end),
        "",
        new LogChunk(header, ByteString.copyFrom(ciphertext)));
  }

  private ByteString use(long index) {
    KeyName name = KeyName.parse(ClusterPopulator.name(random.nextLong(keys)));
    Command use =
        new Command(
            CALLER, new RequestId(random.nextLong(), index), 0, new CommandBody.Use(name, 0));
    return LogCodec.encodeBatch(new Batch("generator", 1, index, index, List.of(use)));
  }
}
