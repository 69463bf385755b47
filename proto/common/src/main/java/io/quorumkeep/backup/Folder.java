// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;

/**
 * A place with files: a directory, or the objects of a bucket whose names begin alike. Its text is
 * the name by which people know it.
 */
public interface Folder {
  /**
   * Makes this folder.
   *
   * @throws java.nio.file.FileAlreadyExistsException if there is one already
   */
  void create() throws IOException;

  /** Writes a new file. It is there permanently when this returns, and not at all if this fails. */
  void write(String file, Content content) throws IOException;

  /**
   * Reads a file.
   *
   * @throws java.nio.file.NoSuchFileException if there is none
   */
  InputStream read(String file) throws IOException;

  /**
   * How long a file is, in bytes.
   *
   * @throws java.nio.file.NoSuchFileException if there is none
   */
  long size(String file) throws IOException;

  /** The names of the files that are in this folder itself. */
  Set<String> files() throws IOException;

  /** The folders in this one. */
  List<Folder> folders() throws IOException;

  /** The folders in this one, and those that were deleted as far as the place has kept them. */
  default List<Folder> kept() throws IOException {
    return folders();
  }

  /** Whether files of this folder were deleted, and are only {@link #kept}. */
  default boolean isPast() {
    return false;
  }

  /** The folders in this one where {@code file} was begun and never finished, unseen by others. */
  default List<Folder> begun(String file) throws IOException {
    return List.of();
  }

  /** Deletes what was begun of a file and never finished. */
  default void abandon(String file) throws IOException {}

  /**
   * Deletes a file, and whatever else the place has kept of it, such as earlier versions.
   *
   * @throws IOException also while the place can still restore the file
   */
  void destroy(String file) throws IOException;

  /** Like {@link #destroy}, but the place may keep the file as soft-deleted. */
  default void delete(String file) throws IOException {
    destroy(file);
  }

  /** Deletes the files that are in this folder, and the folder. Nothing happens if it is gone. */
  void remove() throws IOException;

  /** Writes what a file is to hold. */
  @FunctionalInterface
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }
}
