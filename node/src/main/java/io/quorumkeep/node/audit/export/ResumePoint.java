// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import io.quorumkeep.node.domain.audit.ChainHead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers, in a small file of its own, after which record a file of records goes on when it is
 * found empty: rotation must not bring back the whole trail.
 *
 * <p>The record is some seconds older than the last one. Who empties a file after copying it loses
 * what was written in between, and nobody can know when the copying began; so the emptied file
 * begins with what may have been lost. A record that is in two files does no harm, one that is in
 * none looks like a forgery.
 */
final class ResumePoint {
  private static final Logger LOG = LoggerFactory.getLogger(ResumePoint.class);
  private static final long OVERLAP_MS = 10_000;

  private final Path file;
  private final AuditChainId chain;
  private @Nullable ChainHead next;
  private long nextMs;

  ResumePoint(Path file, AuditChainId chain) {
    this.file = file.toAbsolutePath();
    this.chain = chain;
  }

  /** The point, or the start of the chain if none of this chain is known. */
  ChainHead read() throws IOException {
    String text;
    try {
      text = Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      return ChainHead.start();
    }
    String[] parts = text.strip().split(" ", -1);
    if (parts.length != 4 || !text.equals(line(parts[0], parts[1], parts[2]))) {
      LOG.warn("{} is damaged: the audit trail is written again from its oldest record", file);
      return ChainHead.start();
    }
    return parts[0].equals(chain.uid())
        ? new ChainHead(Long.parseLong(parts[1]), HexFormat.of().parseHex(parts[2]))
        : ChainHead.start();
  }

  /**
   * The file of records holds all up to {@code tail}. Moves the point up once in a while.
   *
   * @param timeMs log time of the last record
   */
  void reached(ChainHead tail, long timeMs) throws IOException {
    ChainHead safe = next;
    if (safe == null || timeMs - nextMs >= OVERLAP_MS) {
      if (safe != null) {
        write(safe);
      }
      next = tail;
      nextMs = timeMs;
    }
  }

  /** Sets the point, durably. */
  void write(ChainHead head) throws IOException {
    String content =
        line(chain.uid(), Long.toString(head.sequence()), HexFormat.of().formatHex(head.digest()));
    Path unfinished = file.resolveSibling(file.getFileName() + ".new");
    try (FileChannel channel =
        FileChannel.open(
            unfinished,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ByteBuffer bytes = ByteBuffer.wrap(content.getBytes(StandardCharsets.ISO_8859_1));
      while (bytes.hasRemaining()) {
        int unused = channel.write(bytes);
      }
      channel.force(true);
    }
    Files.move(
        unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    AppendOnlyFile.forceDirectory(file);
  }

  private static String line(String chain, String sequence, String digest) {
    String fields = chain + " " + sequence + " " + digest;
    CRC32C sum = new CRC32C();
    sum.update(fields.getBytes(StandardCharsets.ISO_8859_1));
    return fields + " " + HexFormat.of().toHexDigits((int) sum.getValue()) + "\n";
  }
}
