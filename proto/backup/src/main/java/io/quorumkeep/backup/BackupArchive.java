// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The layout of a continuous backup.
 *
 * <pre>
 * id                    tells this archive from others of the same cluster
 * bases/INDEX-ID/       an ordinary backup: keys, state, manifest
 * ends/RECORD           see {@link EndMarkers}
 * epochs/EPOCH/DIGEST   a key object
 * log/FIRST/NUMBER      segments, a thousand to a folder
 * </pre>
 *
 * <p>A base or key object counts only if the last segment lists it. Methods throw {@link
 * BackupException} if the archive is damaged, and {@link IOException} if the store fails.
 */
public record BackupArchive(ObjectStore store) {
  static final String ID = "id";
  static final String BASES = "bases";
  static final String EPOCHS = "epochs";
  static final String LOG = "log";
  static final int SEGMENTS_PER_FOLDER = 1_000;

  private static final int MAX_OBJECT_BYTES = 32 << 20;
  private static final int MAX_ID_BYTES = 64;
  private static final int MAX_CLOSE_ATTEMPTS = 1_000;
  private static final Pattern NUMBER = Pattern.compile("[0-9]{16}");

  /** Whether the store holds an archive, as opposed to a single backup or nothing. */
  public boolean exists() throws IOException {
    try {
      return store.children().contains(LOG);
    } catch (NoSuchFileException | NotDirectoryException e) {
      return false;
    } catch (IOException e) {
      // Reading a single backup needs no permission to list.
      try {
        store.size(BackupFiles.MANIFEST);
        return false;
      } catch (IOException noManifest) {
        e.addSuppressed(noManifest);
        throw e;
      }
    }
  }

  /** Tells this archive from others of the same name. */
  public String id() throws IOException {
    return new String(store.get(ID, MAX_ID_BYTES), StandardCharsets.US_ASCII);
  }

  /** The last segment, if there is any. */
  public Optional<ArchiveSegment> head() throws IOException {
    if (store.children().contains(LOG)) {
      for (long first : numbers(store.child(LOG).children()).descendingSet()) {
        NavigableSet<Long> segments = numbers(folderOf(first).files());
        if (!segments.isEmpty()) {
          return Optional.of(segment(segments.last()));
        }
      }
    }
    return Optional.empty();
  }

  /** Like {@link #head}, but a segment that disappears while it is read is a retryable error. */
  Optional<ArchiveSegment> liveHead() throws IOException {
    try {
      return head();
    } catch (BackupException e) {
      // It was listed a moment ago, so the store has gone away, or it was just pruned.
      if (e.getCause() instanceof NoSuchFileException missing) {
        throw missing;
      }
      throw e;
    }
  }

  public ArchiveSegment segment(long number) throws IOException {
    String subject = "the segment " + folderOf(number) + "/" + BinaryFormat.padded(number);
    ArchiveSegment segment =
        ArchiveSegment.decode(subject, get(folderOf(number), BinaryFormat.padded(number), subject));
    if (segment.number() != number) {
      throw new BackupException(subject + " is a copy of segment " + segment.number());
    }
    return segment;
  }

  /** The files of a base, after checking that they are the ones in the catalog. */
  public BackupFiles base(ArchiveCatalog.Base base) {
    BackupFiles files = new BackupFiles(folderOf(base));
    if (!files.description().equals(base.description())
        || !BinaryFormat.sha256(files.sealedKeys()).equals(base.keysDigest())) {
      throw new BackupException("the base " + files.folder() + " is corrupt or was replaced");
    }
    return files;
  }

  /** A key object. It has the format of {@link BackupFiles#sealedKeys}. */
  public byte[] sealedKey(ArchiveCatalog.EpochKey key) throws IOException {
    ObjectStore folder = store.child(EPOCHS).child(BinaryFormat.padded(key.epoch()));
    String subject = "the key object " + folder + "/" + key.digest();
    byte[] sealed = get(folder, key.digest(), subject);
    if (!BinaryFormat.sha256(sealed).equals(key.digest())) {
      throw new BackupException(subject + " is corrupt");
    }
    return sealed;
  }

  /**
   * Fences all archivers. Whatever they have confirmed, or still will, precedes the marker.
   *
   * @param successor names the restored cluster
   * @return the closing marker, which is an earlier restore's if the archive was already closed
   */
  public ArchiveSegment close(String successor) throws IOException {
    if (successor.isEmpty()) {
      throw new IllegalArgumentException("a closing marker needs a successor");
    }
    ArchiveSegment last = requireHead();
    for (int attempt = 0; attempt < MAX_CLOSE_ATTEMPTS; attempt++) {
      if (last.isClosingMarker()) {
        return last;
      }
      long number = last.number() + 1;
      // The number may have been free because it was pruned, so list the head again.
      last =
          put(new ArchiveSegment(number, last.digest(), last.catalog(), successor, null))
              ? requireHead()
              : segment(number);
    }
    throw new IOException("cannot close " + store + ": stop 'backup follow', and try again");
  }

  /** The last segment. */
  public ArchiveSegment requireHead() throws IOException {
    return head().orElseThrow(() -> new BackupException("the archive " + store + " is empty"));
  }

  /** Writes a segment, unless its number is taken. */
  public boolean put(ArchiveSegment segment) throws IOException {
    return store
        .createChild(LOG)
        .createChild(folderName(segment.number()))
        .putIfAbsent(BinaryFormat.padded(segment.number()), segment.encode());
  }

  /** Writes a key object. It is named after its content, so writers cannot conflict. */
  public ArchiveCatalog.EpochKey putKey(int epoch, byte[] sealed) throws IOException {
    String digest = BinaryFormat.sha256(sealed);
    store
        .createChild(EPOCHS)
        .createChild(BinaryFormat.padded(epoch))
        .putSecret(digest, sealed, neededBy(bases -> ArchiveCatalog.needsKey(bases, epoch)));
    return new ArchiveCatalog.EpochKey(epoch, digest);
  }

  /** Creates the folder of a base, and writes its first file. */
  ObjectStore putKeys(ArchiveCatalog.Base base, byte[] sealed) throws IOException {
    ObjectStore folder = createFolder(base);
    folder.putSecret(
        BackupFiles.KEYS, sealed, neededBy(bases -> ArchiveCatalog.isNewer(bases, base.index())));
    return folder;
  }

  /** {@link ArchivePruner} deletes by the same conditions, and neither becomes true again. */
  private ObjectStore.Precondition neededBy(Predicate<List<ArchiveCatalog.Base>> isNeeded) {
    return () -> {
      if (!isNeeded.test(liveHead().map(last -> last.catalog().bases()).orElse(List.of()))) {
        throw new SupersededException();
      }
    };
  }

  /** A secret was not written, because the archive no longer needs it. */
  static final class SupersededException extends IOException {
    private static final long serialVersionUID = 1L;

    SupersededException() {
      super("another archiver has added a newer base");
    }
  }

  /** Creates the folder for the files of a base. */
  public ObjectStore createFolder(ArchiveCatalog.Base base) throws IOException {
    return store.createChild(BASES).createChild(base.name());
  }

  ObjectStore folderOf(ArchiveCatalog.Base base) {
    return store.child(BASES).child(base.name());
  }

  ObjectStore folderOf(long segment) {
    return store.child(LOG).child(folderName(segment));
  }

  private static String folderName(long segment) {
    return BinaryFormat.padded(segment - segment % SEGMENTS_PER_FOLDER);
  }

  static NavigableSet<Long> numbers(Collection<String> names) {
    return names.stream()
        .filter(NUMBER.asMatchPredicate())
        .map(Long::valueOf)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static byte[] get(ObjectStore folder, String file, String subject) throws IOException {
    try {
      return folder.get(file, MAX_OBJECT_BYTES);
    } catch (NoSuchFileException e) {
      throw new BackupException(subject + " is missing", e);
    }
  }
}
