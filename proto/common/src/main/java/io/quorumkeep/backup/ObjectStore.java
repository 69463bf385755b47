// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A folder that several writers can share, because it has a conditional put. Thread-safe. */
public interface ObjectStore extends Folder {
  /** The prefix of the empty marker that {@link #putSecret} writes first. */
  String BEGUN = "begun.";

  /** The prefix of the one that it writes last, also after a failure. */
  String ENDED = "ended.";

  /** Throws if a write must not happen. */
  @FunctionalInterface
  interface Precondition {
    void check() throws IOException;
  }

  /** A folder in this one. It need not exist. */
  ObjectStore child(String name);

  /**
   * Like {@link #child}, but ready to be written to. It never creates this folder itself, so an
   * unmounted volume is an error and not a new, empty store.
   */
  ObjectStore createChild(String name) throws IOException;

  /** The names of the folders in this one, sorted. */
  List<String> children() throws IOException;

  /** Like {@link #children}, and also folders that survive only as noncurrent versions. */
  default List<String> retainedChildren() throws IOException {
    return children();
  }

  /**
   * Writes a file atomically, unless it exists. Either way, the file is durable on return.
   *
   * @return false if it exists, possibly because of this call's own retry
   * @throws IOException if the outcome is unknown
   */
  boolean putIfAbsent(String file, byte[] content) throws IOException;

  /**
   * Writes a file that must not appear after another writer has destroyed this folder.
   *
   * <p>A process can pause for any time between a check and a write, and a listing does not show a
   * write in flight. So this announces the write first, and checks afterward. The other writer
   * first makes the precondition false for good, and then calls {@link #fence}. Either it finds the
   * announcement and blocks the write, or the check fails.
   *
   * <p>The end is recorded too, because a client that has missed the response sends the file again.
   * It takes a second marker, because a locked bucket would refuse to delete the first.
   *
   * @param file a name without a dot, which no other writer uses
   * @param content not empty
   */
  default void putSecret(String file, byte[] content, Precondition precondition)
      throws IOException {
    try {
      putIfAbsent(BEGUN + file, new byte[0]);
      precondition.check();
      if (!putIfAbsent(file, content)) {
        // The name was taken by a fence, or by this call's own retry.
        precondition.check();
      }
    } catch (IOException | RuntimeException e) {
      try {
        putIfAbsent(ENDED + file, new byte[0]);
      } catch (IOException left) {
        e.addSuppressed(left);
      }
      throw e;
    }
    putIfAbsent(ENDED + file, new byte[0]);
  }

  /**
   * Blocks each unfinished {@link #putSecret} in this folder, by putting an empty file in its
   * place.
   *
   * @return whether there is one. If so, all but the empty files are destroyed, and those must stay
   */
  default boolean fence() throws IOException {
    if (!fenceOnce()) {
      return false;
    }
    // Just before the fence, the secret may have arrived and been soft-deleted by another writer.
    return fenceOnce();
  }

  private boolean fenceOnce() throws IOException {
    Set<String> files = files();
    List<String> unfinished =
        files.stream()
            .filter(name -> name.startsWith(BEGUN))
            .map(name -> name.substring(BEGUN.length()))
            .filter(file -> !file.contains(".") && !files.contains(ENDED + file))
            .sorted()
            .toList();
    if (unfinished.isEmpty()) {
      return false;
    }
    // Azure would keep a secret that is overwritten as a snapshot, which no listing here shows.
    destroyNonEmpty();
    for (String file : unfinished) {
      if (!putIfAbsent(file, new byte[0]) && size(file) > 0) {
        throw new IOException("another archiver has just written " + this + "/" + file);
      }
    }
    return true;
  }

  /** Like {@link #destroyAll}, for all files but the empty ones. */
  default void destroyNonEmpty() throws IOException {
    for (String file : new TreeSet<>(files())) {
      if (size(file) > 0) {
        destroy(file);
      }
    }
  }

  /**
   * Reads a small file, or its first {@code limit} bytes.
   *
   * @throws java.nio.file.NoSuchFileException if there is none
   */
  default byte[] get(String file, int limit) throws IOException {
    try (InputStream in = read(file)) {
      return in.readNBytes(limit);
    }
  }

  /** Reads a range that lies within a file. */
  default byte[] slice(String file, long from, int length) throws IOException {
    try (InputStream in = read(file)) {
      in.skipNBytes(from);
      return in.readNBytes(length);
    }
  }

  /** The server, if the name of this store does not tell which it is; otherwise empty. */
  default String endpoint() {
    return "";
  }

  /** Deletes the noncurrent versions that {@link #remove} has left because they were locked. */
  default void deleteHidden() throws IOException {}

  /** Makes the files durable that another writer has put, in case it died before its fsync. */
  default void sync() throws IOException {}

  /**
   * Destroys every file whose name starts with {@code prefix}, as {@link #destroy} does. This
   * includes unfinished files and noncurrent versions.
   */
  default void destroyAll(String prefix) throws IOException {
    for (String file : new TreeSet<>(files())) {
      if (file.startsWith(prefix)) {
        destroy(file);
      }
    }
  }
}
