// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;

/**
 * Without its last segments, an archive looks like a shorter one that is whole. So the archiver
 * also keeps an empty object that is named after the last audit record in it. That is written in
 * the background, so it shows how far the archive got at least.
 */
public final class EndMarkers {
  private static final String FOLDER = "ends";
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final BackupArchive archive;
  private final ArchiverTask<Long> write;
  private final ArchiverTask<Long> prune;
  private long marked;
  private long pruned;

  EndMarkers(BackupArchive archive, Archiver.Ports ports) {
    this.archive = archive;
    this.write = new ArchiverTask<>("mark the end of the archive", Duration.ofMinutes(1), ports);
    this.prune = new ArchiverTask<>("delete old end markers", Duration.ofHours(1), ports);
  }

  /**
   * 0 without a marker. Call it before reading the last segment, because an archiver may be
   * running.
   */
  public static long lastRecord(BackupArchive archive) throws IOException {
    return archive.store().children().contains(FOLDER)
        ? BackupArchive.numbers(archive.store().child(FOLDER).files()).stream()
            .reduce(0L, Math::max)
        : 0;
  }

  /** Throws {@link BackupException} if the archive ends before its {@link #lastRecord}. */
  public static void requireReached(long marked, long end) {
    if (end < marked) {
      throw new BackupException(
          "the last segments are missing: the archive had reached audit record " + marked);
    }
  }

  void step(long record) {
    marked = Objects.requireNonNullElse(write.poll(), marked);
    pruned = Objects.requireNonNullElse(prune.poll(), pruned);
    if (record > marked && write.isReady()) {
      write.pause(PAUSE);
      write.start(
          write.inBackground(() -> {
            archive
                .store()
                .createChild(FOLDER)
                .putIfAbsent(BinaryFormat.padded(record), new byte[0]);
            return record;
          }));
    }
    long newest = marked;
    if (newest > pruned && prune.isReady()) {
      prune.pause(Duration.ofMinutes(10));
      prune.start(prune.inBackground(() -> deleteBefore(newest)));
    }
  }

  private long deleteBefore(long newest) throws IOException {
    ObjectStore folder = archive.store().child(FOLDER);
    for (long old : BackupArchive.numbers(folder.files()).headSet(newest)) {
      folder.delete(BinaryFormat.padded(old));
    }
    return newest;
  }
}
