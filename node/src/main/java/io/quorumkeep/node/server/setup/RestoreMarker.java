// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.StartRefusedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file that is in a data directory while {@code restore} or {@code recover} fills it. If the
 * command is killed, it keeps the node from starting as a new, empty cluster.
 */
public final class RestoreMarker implements AutoCloseable {
  public static final String NAME = "restoring";

  private final Path directory;
  private final FileChannel channel;

  private RestoreMarker(Path directory, FileChannel channel) {
    this.directory = directory;
    this.channel = channel;
  }

  public static boolean existsIn(Path directory) {
    return Files.exists(directory.resolve(NAME));
  }

  /** Creates the marker or takes over that of a killed command, and locks it until it is closed. */
  public static RestoreMarker acquire(Path directory) throws IOException {
    FileChannel channel =
        FileChannel.open(
            directory.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      // Through this channel: closing another one for the same file would release the lock.
      channel.force(true);
      Fsync.force(directory);
      if (channel.tryLock() == null) {
        throw new StartRefusedException("another restore into " + directory + " is running");
      }
      return new RestoreMarker(directory, channel);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /** Says that the directory is complete, or empty again. */
  public void remove() throws IOException {
    Files.deleteIfExists(directory.resolve(NAME));
    Fsync.force(directory);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
