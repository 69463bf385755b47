// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Reads the log that follows a base, and checks the chain of its segments. */
public final class ArchiveLogReader {
  private final BackupArchive archive;
  private final ArchiveSegment head;
  private final SegmentPrefetcher segments;
  private long index;
  private @Nullable String previous;
  private boolean gap;
  private long lastSegment;

  /** Reads from {@code base} up to {@code head}. */
  public ArchiveLogReader(BackupArchive archive, ArchiveCatalog.Base base, ArchiveSegment head) {
    this(archive, base, head, Runnable::run);
  }

  /** The same, with an executor that fetches several segments at a time. */
  public ArchiveLogReader(
      BackupArchive archive, ArchiveCatalog.Base base, ArchiveSegment head, Executor fetcher) {
    this.archive = archive;
    this.head = head;
    this.segments = new SegmentPrefetcher(archive, base.firstSegment(), head.number(), fetcher);
    this.index = base.index();
    this.lastSegment = base.firstSegment();
  }

  /**
   * The next chunk, or null at the head or at a gap. The first chunk may begin with entries that
   * the base already has. There is a gap where the cluster purged entries before an archiver read
   * them, and only a later base leads past it.
   *
   * @throws BackupException if a segment is missing, corrupt, or not part of the chain
   */
  public @Nullable LogChunk next() throws IOException {
    while (!gap && segments.hasNext()) {
      ArchiveSegment segment = segments.next();
      if ((previous != null && !previous.equals(segment.previous())) || hasFalseGap(segment)) {
        throw broken(archive, segment);
      }
      previous = segment.digest();
      lastSegment = segment.number();
      gap = segment.catalog().startIndex() > index;
      if (!gap && segment.catalog().end().index() > index) {
        LogChunk chunk = segment.chunk();
        if (chunk == null
            || chunk.header().afterIndex() > index
            || !chunk.header().end().equals(segment.catalog().end())
            || !chunk.header().clusterId().equals(head.catalog().clusterId())) {
          throw broken(archive, segment);
        }
        index = chunk.header().end().index();
        return chunk;
      }
    }
    return null;
  }

  /**
   * Reading ends at a gap, so no later segment shows whether this one belongs to the chain. A stale
   * archiver may have written it in place of a lost one. The head knows the latest real gap.
   */
  private boolean hasFalseGap(ArchiveSegment segment) {
    return segment.catalog().startIndex() > head.catalog().startIndex();
  }

  /** The number of the last segment that was read, or else of the first that will be. */
  public long lastSegment() {
    return lastSegment;
  }

  static BackupException broken(BackupArchive archive, ArchiveSegment segment) {
    return new BackupException(
        "segment " + segment.number() + " of " + archive.store() + " does not continue the chain");
  }
}
