// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Flushes files and directories to disk. */
public final class Fsync {
  private Fsync() {}

  /**
   * Syncs a file, or the entries of a directory. Creating, renaming or deleting a file is durable
   * only after its directory has been synced.
   */
  public static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Syncs a new file and its directory entry. */
  public static void forceWithName(Path file) throws IOException {
    force(file);
    force(file.resolveSibling("."));
  }

  /** Creates or replaces a small file durably. A crash leaves the old content or the new. */
  public static void replace(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.write(temporary, content);
    force(temporary);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    force(file.resolveSibling("."));
  }

  /** Creates a directory and its missing parents, and syncs the name of each that is new. */
  public static void createDirectories(Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      createDirectories(parent);
      Files.createDirectories(directory);
      force(parent);
    }
  }
}
