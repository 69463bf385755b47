// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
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
}
