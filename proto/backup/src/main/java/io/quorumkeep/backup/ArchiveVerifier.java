// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a backup archive for damage and continuity. It needs no secret, so it finds no forgery.
 */
public final class ArchiveVerifier {
  private static final int MAX_ATTEMPTS = 3;

  private ArchiveVerifier() {}

  /** A stretch of the log, to any point of which the archive can be restored. */
  public record Range(ArchivePosition from, ArchivePosition to) {}

  /**
   * What was verified.
   *
   * @param ranges oldest first, and at least one. The log between them was purged before it was
   *     read
   */
  public record Result(ArchiveSegment head, long segments, List<Range> ranges) {}

  /**
   * Reads every base, key object and segment. Starts over if an archiver prunes them meanwhile.
   *
   * @throws BackupException naming the first that is missing or corrupt
   */
  public static Result verify(BackupArchive archive) throws IOException {
    for (int attempt = 1; ; attempt++) {
      long reached = EndMarkers.lastRecord(archive);
      ArchiveSegment head = archive.requireHead();
      EndMarkers.requireReached(reached, head.catalog().end().auditSequence());
      try {
        return verify(archive, head);
      } catch (BackupException e) {
        if (attempt == MAX_ATTEMPTS
            || archive.requireHead().catalog().bases().containsAll(head.catalog().bases())) {
          throw e;
        }
      }
    }
  }

  /**
   * Whether a restore to the end would find damage. Older bases and their log do not matter for
   * that.
   */
  public static boolean isEndDamaged(BackupArchive archive) throws IOException {
    return isEndDamaged(archive, 0);
  }

  /** The same, or whether that restore would end before the audit record {@code confirmed}. */
  public static boolean isEndDamaged(BackupArchive archive, long confirmed) throws IOException {
    try {
      long restorable = 0;
      long reached = EndMarkers.lastRecord(archive);
      ArchiveSegment head = archive.requireHead();
      ArchiveCatalog needed = head.catalog().retaining(1, 0);
      for (ArchiveCatalog.EpochKey key : needed.keys()) {
        archive.sealedKey(key);
      }
      for (ArchiveCatalog.Base base : needed.bases()) {
        archive.base(base).verify(read -> {});
        restorable = rangeFrom(archive, base, head).to().auditSequence();
      }
      return needed.end().auditSequence() < reached || restorable < confirmed;
    } catch (BackupException e) {
      return !e.isOfStore();
    }
  }

  private static Result verify(BackupArchive archive, ArchiveSegment head) throws IOException {
    List<ArchiveCatalog.Base> bases = head.catalog().bases();
    if (bases.isEmpty()) {
      throw new BackupException("the archive " + archive.store() + " has no complete base yet");
    }
    for (ArchiveCatalog.EpochKey key : head.catalog().keys()) {
      archive.sealedKey(key);
    }
    List<Range> ranges = new ArrayList<>();
    for (ArchiveCatalog.Base base : bases) {
      archive.base(base).verify(read -> {});
      if (ranges.isEmpty() || ranges.get(ranges.size() - 1).to().index() < base.index()) {
        ranges.add(rangeFrom(archive, base, head));
      }
    }
    return new Result(head, head.number() - bases.get(0).firstSegment() + 1, ranges);
  }

  private static Range rangeFrom(
      BackupArchive archive, ArchiveCatalog.Base base, ArchiveSegment head) throws IOException {
    ArchivePosition from = ArchivePosition.of(base.description());
    ArchivePosition to = from;
    ArchiveLogReader log = new ArchiveLogReader(archive, base, head);
    for (LogChunk chunk = log.next(); chunk != null; chunk = log.next()) {
      to = chunk.header().end();
    }
    return new Range(from, to);
  }
}
