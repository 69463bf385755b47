// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static java.util.Objects.requireNonNull;

import io.quorumkeep.common.Fsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Says on disk that an epoch file is not to be opened, and by which order. It is no secret and no
 * proof: the log has the order too. But the store of a node may be behind the log after a crash,
 * and the root key must not be asked for before that is noticed.
 */
final class SealMarkerFile {
  private final Path path;
  private long order;

  private SealMarkerFile(Path path) throws IOException {
    this.path = path;
    this.order = Files.exists(path) ? read(path) : 0;
  }

  /** The one of an epoch file. */
  static SealMarkerFile beside(Path epochFile) throws IOException {
    return new SealMarkerFile(epochFile.resolveSibling(epochFile.getFileName() + ".locked"));
  }

  /** A crash may have left an empty file. Any order of the log is as late as the first. */
  private static long read(Path path) throws IOException {
    String text = Files.readString(path, StandardCharsets.US_ASCII).strip();
    return text.matches("[1-9][0-9]{0,17}") ? Long.parseLong(text) : 1;
  }

  synchronized long order() {
    return order;
  }

  /** Durable when this returns; 0 removes the file. */
  synchronized void write(long next) {
    try {
      if (next == 0) {
        Files.deleteIfExists(path);
      } else {
        byte[] text = (next + "\n").getBytes(StandardCharsets.US_ASCII);
        try (FileChannel file =
            FileChannel.open(
                path,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
          file.write(ByteBuffer.wrap(text));
          file.force(true);
        }
      }
      Path directory = requireNonNull(path.toAbsolutePath().getParent());
      Fsync.force(directory);
      order = next;
    } catch (IOException e) {
      throw new EpochFileException("cannot write " + path, e);
    }
  }
}
