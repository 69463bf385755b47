// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A file of checkpoints. When it is full it gets the ending {@code .old}, in place of the one
 * before it. It is opened for each checkpoint, so that others can take it away at any time.
 */
public record CheckpointFileSink(Path path, long maxBytes) implements CheckpointSink {
  /** Some 14,000 checkpoints. */
  public static final long USUAL_BYTES = 64L << 20;

  @Override
  public void write(String note) throws IOException {
    if (Files.exists(path) && Files.size(path) >= maxBytes) {
      Files.move(path, before(path), StandardCopyOption.REPLACE_EXISTING);
    }
    try (AppendOnlyFile file = AppendOnlyFile.open(path)) {
      if (!dropTornEnd(file.content()).equals(note)) {
        ByteBuffer bytes = ByteBuffer.wrap(note.getBytes(UTF_8));
        while (bytes.hasRemaining()) {
          file.end().write(bytes);
        }
        file.end().force(false);
      }
    }
  }

  /** Where the file goes when it is full. */
  static Path before(Path path) {
    return path.resolveSibling(path.getFileName() + ".old");
  }

  /** Takes away what a crash or a full disk left of a note, and returns the last note if whole. */
  private static String dropTornEnd(FileChannel file) throws IOException {
    long from = Math.max(0, file.size() - SignedNote.MAX_LENGTH);
    ByteBuffer tail = ByteBuffer.allocate((int) (file.size() - from));
    for (int read = 0; read >= 0 && tail.hasRemaining(); ) {
      read = file.read(tail, from + tail.position());
    }
    // One character for each byte, so that places in the text are places in the file.
    String text = new String(tail.array(), StandardCharsets.ISO_8859_1);
    int end = text.lastIndexOf('\n') + 1;
    int start = text.lastIndexOf("\n" + Checkpoint.originOf(""), end - 2) + 1;
    String last = new String(tail.array(), start, end - start, UTF_8);
    boolean isWhole =
        last.lines().filter(line -> line.startsWith("— ")).count() >= CheckpointKey.values().length;
    file.truncate(from + (isWhole ? end : start));
    return isWhole ? last : "";
  }
}
