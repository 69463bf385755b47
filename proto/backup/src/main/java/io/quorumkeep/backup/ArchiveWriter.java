// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Appends to the chain of a backup archive, which other writers may be appending to as well. */
final class ArchiveWriter {

  /**
   * A segment's number may be free because the store has lost another archiver's segment. Only a
   * listing then shows that the archive goes on behind it.
   */
  private static final Duration LISTING_INTERVAL = Duration.ofSeconds(30);

  private final BackupArchive archive;
  private final InstantSource clock;
  private final String newId;
  private final LongConsumer overtaken;
  private String id = "";
  private @Nullable ArchiveSegment head;
  private @Nullable ArchiveSegment lastWritten;
  private boolean current;
  private Instant listedAt = Instant.EPOCH;
  private boolean lacksBase;

  /** The store responds, but no longer has the archive's end. A new base cannot repair that. */
  static final class DisappearedException extends IOException {
    private static final long serialVersionUID = 1L;

    DisappearedException(String what, ObjectStore store) {
      super(what + " has disappeared from " + store);
    }
  }

  /**
   * Creates a writer.
   *
   * @param overtaken gets the number of a segment of this writer, if the archive goes on behind it
   *     and the writer has not seen that the next segment continues it
   */
  ArchiveWriter(BackupArchive archive, String newId, InstantSource clock, LongConsumer overtaken) {
    this.overtaken = overtaken;
    this.archive = archive;
    this.newId = newId;
    this.clock = clock;
  }

  String id() {
    return id;
  }

  /** The last segment known to be durable; 0 if there is none. */
  long segments() {
    return head == null ? 0 : head.number();
  }

  /** The catalog in that segment. */
  @Nullable ArchiveCatalog catalog() {
    return head == null ? null : head.catalog();
  }

  /** Reads the head, unless this writer has written it and has listed the archive recently. */
  void refresh() throws IOException {
    if (current && clock.instant().isBefore(listedAt.plus(LISTING_INTERVAL))) {
      return;
    }
    current = false;
    listedAt = clock.instant();
    ArchiveSegment last = archive.liveHead().orElse(null);
    if (last != null && last.isClosingMarker()) {
      throw new BackupException(
          "the archive "
              + archive.store()
              + " was closed by a restore ("
              + last.successor()
              + "); shut the old cluster down, and follow its successor to a new location");
    }
    if ((last == null ? 0 : last.number()) < segments()) {
      throw new DisappearedException("segment " + segments(), archive.store());
    }
    if (id.isEmpty() && last != null) {
      id = identify();
    }
    if (last != null) {
      lacksBase = lacksBase(last);
      archive.folderOf(last.number()).sync();
      noteOtherWriter(last);
    }
    head = last;
    current = true;
  }

  /** Reads the head, which another writer is known to have moved. */
  void reload() throws IOException {
    current = false;
    refresh();
  }

  private void noteOtherWriter(ArchiveSegment last) {
    ArchiveSegment own = lastWritten;
    if (own != null && own.number() < last.number()) {
      lastWritten = null;
      if (!last.previous().equals(own.digest())) {
        overtaken.accept(own.number());
      }
    }
  }

  /** Whether the keys of the newest base were gone when the head was last read or written. */
  boolean lacksBase() {
    return lacksBase;
  }

  private boolean lacksBase(ArchiveSegment last) throws IOException {
    if (last.catalog().bases().isEmpty() || hasNewestBase(last.catalog())) {
      return false;
    }
    // An empty mount point must not become the archive.
    if (!archive.store().files().contains(BackupArchive.ID)) {
      throw new DisappearedException("the newest base", archive.store());
    }
    ArchiveSegment latest = archive.liveHead().orElse(null);
    if (latest == null || !latest.catalog().newestBase().equals(last.catalog().newestBase())) {
      throw new IOException("another archiver has just replaced the newest base");
    }
    return true;
  }

  /** Also proves that the store honors conditional puts: fencing depends on them. */
  private String identify() throws IOException {
    ObjectStore store = archive.store();
    Set<String> files = store.files();
    if (files.contains(BackupFiles.MANIFEST)) {
      throw new BackupException(store + " holds a single backup; choose a new location");
    }
    if (!files.contains(BackupArchive.ID)) {
      store.putIfAbsent(BackupArchive.ID, newId.getBytes(StandardCharsets.US_ASCII));
    }
    String stored = archive.id();
    if (store.putIfAbsent(BackupArchive.ID, stored.getBytes(StandardCharsets.US_ASCII))) {
      throw new BackupException(
          store + " ignores conditional writes (If-None-Match); use a server that supports them");
    }
    return stored;
  }

  /** Tries to append a segment. If another writer was first, {@link #catalog} is that writer's. */
  void append(ArchiveCatalog next, @Nullable LogChunk chunk) throws IOException {
    if (id.isEmpty()) {
      id = identify();
    }
    ArchiveSegment before = head;
    ArchiveSegment segment =
        new ArchiveSegment(segments() + 1, before == null ? "" : before.digest(), next, "", chunk);
    current = false;
    if (archive.put(segment)) {
      lastWritten = segment;
      // The number may also be free because it was pruned, which happens to bases first.
      if (before != null && hasNewestBase(before.catalog())) {
        head = segment;
        current = true;
        lacksBase = false;
      }
    }
    refresh();
  }

  private boolean hasNewestBase(ArchiveCatalog catalog) throws IOException {
    Optional<ArchiveCatalog.Base> base = catalog.newestBase();
    try {
      return base.isPresent() && archive.folderOf(base.get()).size(BackupFiles.KEYS) > 0;
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
