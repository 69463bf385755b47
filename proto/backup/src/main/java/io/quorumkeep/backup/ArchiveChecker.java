// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Checks in the background that the archive still has what a restore to its end needs: the newest
 * base, the later key objects, and the segments since that base. A round has a bounded cost, and
 * the next one continues where it ended.
 */
final class ArchiveChecker {

  private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);
  private static final int MAX_LISTINGS = 32;
  private static final int MAX_READS = 100;
  private static final int MAX_READ_BYTES = 16 << 20;

  private static final int MAX_OVERTAKEN = 1_000;
  private static final int OVERTAKEN_PER_ROUND = 10;

  /** With the backoff, so many failed rounds take over half a minute. */
  private static final int LASTING_FAILURES = 10;

  private final BackupArchive archive;
  private final Archiver.Ports ports;
  private final Duration interval;
  private final ArchiverTask<Round> task;
  private final AtomicInteger failures = new AtomicInteger();
  private final Queue<Long> overtaken = new ArrayBlockingQueue<>(MAX_OVERTAKEN);
  private @Nullable Progress progress;
  private ArchiveCatalog.@Nullable Base damaged;
  private ArchiveCatalog.@Nullable Base lastChecked;
  private Instant due = Instant.MIN;

  /** Where the next round for a base begins. */
  private record Progress(
      ArchiveCatalog.Base base, BaseReader reader, long listFrom, Link readFrom) {}

  /** A segment, and the digest of the one before it if that was read. */
  private record Link(long segment, @Nullable String previous) {}

  /** Has neither progress nor damage if the base was replaced during the round. */
  private record Round(
      ArchiveCatalog.Base base, @Nullable Progress progress, @Nullable String damage) {}

  ArchiveChecker(BackupArchive archive, Archiver.Ports ports, Duration interval) {
    this.interval = interval;
    this.archive = archive;
    this.ports = ports;
    this.task = new ArchiverTask<>("check " + archive.store(), MAX_BACKOFF, ports);
  }

  /** Whether this process has seen the archive intact or damaged. */
  boolean hasResult() {
    return progress != null || isDamaged();
  }

  /** True from a finding until another base has passed a round, and while nothing can be read. */
  boolean isDamaged() {
    return damaged != null || failures.get() >= LASTING_FAILURES;
  }

  /** 0 if no base is known to be damaged. */
  long damagedIndex() {
    return damaged == null ? 0 : damaged.index();
  }

  boolean isDamaged(ArchiveCatalog.Base base) {
    return base.equals(damaged);
  }

  /** Notes that no restore from {@code base} reaches the end. */
  void report(ArchiveCatalog.Base base, String damage) {
    if (!isDamaged(base)) {
      damaged = base;
      ports.log().accept("warning: the archive is damaged, and needs a new base: " + damage);
    }
  }

  /**
   * A segment that was written in place of a lost one hides the loss from a listing, and rereading
   * all segments takes many rounds. So the next rounds read this one and its successor out of turn.
   */
  void checkSuccessor(long segment) {
    // If the queue is full, the link is checked when its turn comes.
    var unused = overtaken.offer(segment);
  }

  /** Ends and starts rounds. {@code catalog} is that of segment {@code last}. */
  void step(ArchiveCatalog catalog, long last) {
    Round done = task.poll();
    if (done != null) {
      finish(done);
    }
    ArchiveCatalog.Base base = catalog.newestBase().orElse(null);
    if (base != null
        && !isDamaged(base)
        && task.isReady()
        && (!base.equals(lastChecked) || ports.clock().instant().isAfter(due))) {
      Progress from = progress != null && progress.base().equals(base) ? progress : null;
      task.start(task.inBackground(() -> round(catalog, base, last, from)));
    }
  }

  private void finish(Round round) {
    failures.set(0);
    lastChecked = round.base();
    due = ports.clock().instant().plus(interval);
    if (round.damage() != null) {
      report(round.base(), round.damage());
    } else if (round.progress() != null) {
      progress = round.progress();
      if (damaged != null && damaged.index() < round.base().index()) {
        damaged = null;
        ports.log().accept("the archive can be restored to its end again");
      }
    }
  }

  private Round round(
      ArchiveCatalog catalog, ArchiveCatalog.Base base, long last, @Nullable Progress from)
      throws IOException {
    try {
      return new Round(base, check(catalog, base, last, from), null);
    } catch (BackupException | IOException e) {
      boolean isOfStore = !(e instanceof BackupException failure) || failure.isOfStore();
      if (isOfStore && failures.incrementAndGet() < LASTING_FAILURES) {
        throw new IOException(e.getMessage(), e);
      }
      // This reads the last segment. If that fails too, the store is down, and a base would not
      // help.
      return new Round(base, null, isReplaced(base) ? null : e.getMessage());
    }
  }

  /** What a newer base has made unnecessary may have been pruned. */
  private boolean isReplaced(ArchiveCatalog.Base base) throws IOException {
    return archive
        .head()
        .flatMap(head -> head.catalog().newestBase())
        .filter(newest -> newest.index() > base.index())
        .isPresent();
  }

  /** Confirmations may wait for the first round, so that one reads no segment. */
  private Progress check(
      ArchiveCatalog catalog, ArchiveCatalog.Base base, long last, @Nullable Progress from)
      throws IOException {
    BaseReader reader = from == null ? new BaseReader(archive, base) : from.reader();
    reader.round(interval);
    for (ArchiveCatalog.EpochKey key : catalog.keys()) {
      if (key.epoch() > base.newestEpoch()) {
        var unused = archive.sealedKey(key);
      }
    }
    long first = base.firstSegment();
    long listed = list(from == null ? first : from.listFrom(), last);
    readOvertaken(first);
    Link start = new Link(first, null);
    Link read = from == null ? start : read(from.readFrom(), last);
    return new Progress(
        base, reader, listed > last ? first : listed, read.segment() > last ? start : read);
  }

  /** Only one round runs at a time, and a segment stays queued if reading it fails. */
  private void readOvertaken(long first) throws IOException {
    overtaken.removeIf(segment -> segment < first);
    for (int i = 0; i < OVERTAKEN_PER_ROUND && !overtaken.isEmpty(); i++) {
      long segment = overtaken.element();
      var unused = read(new Link(segment, null), segment + 1);
      overtaken.remove();
    }
  }

  /** Checks that segments exist, and returns the first that it left out. */
  private long list(long first, long last) throws IOException {
    long next = first;
    for (int listings = 0; listings < MAX_LISTINGS && next <= last; listings++) {
      Set<Long> present = segmentsBeside(next);
      do {
        if (!present.contains(next)) {
          throw new BackupException("segment " + next + " is missing");
        }
        next++;
      } while (next <= last && next % BackupArchive.SEGMENTS_PER_FOLDER != 0);
    }
    return next;
  }

  private Set<Long> segmentsBeside(long segment) throws IOException {
    try {
      return BackupArchive.numbers(archive.folderOf(segment).files());
    } catch (NoSuchFileException e) {
      return Set.of();
    }
  }

  /** Checks the digests and the chain of segments, and returns the first that it left out. */
  private Link read(Link first, long last) throws IOException {
    long end = Math.min(last + 1, first.segment() + MAX_READS);
    Link next = first;
    long bytes = 0;
    while (next.segment() < end && bytes < MAX_READ_BYTES) {
      ArchiveSegment segment = archive.segment(next.segment());
      if (next.previous() != null && !next.previous().equals(segment.previous())) {
        throw ArchiveLogReader.broken(archive, segment);
      }
      LogChunk chunk = segment.chunk();
      bytes += chunk == null ? 0 : chunk.ciphertext().size();
      next = new Link(next.segment() + 1, segment.digest());
    }
    return next;
  }
}
