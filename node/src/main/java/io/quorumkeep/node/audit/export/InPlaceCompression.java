// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Moves the records of an audit file into gzipped files beside it, on a volume that has no room for
 * a copy. It works from the end, so that each piece frees the space for a larger one. A piece is on
 * disk before its records are cut off, so a crash or a failed write may repeat records, but loses
 * none.
 *
 * <p>The source is renamed first. Under that name, the sink neither continues nor deletes what is
 * left of it, and the next start sees that there is work to finish.
 *
 * @param file the current audit file, after which all others are named
 */
record InPlaceCompression(Path file, LongSupplier freeBytes) {
  /** Compressed, so many bytes of records take two or three blocks of a file system. */
  private static final int SMALLEST_PIECE = 1 << 16;

  private static final int LONGEST_LINE = 1 << 20;
  private static final int BUFFER = 1 << 16;
  private static final Pattern SEQUENCE = Pattern.compile("\"sequence\":(\\d{1,18})");

  boolean isUnfinished() {
    return Files.exists(remainder());
  }

  /** Compresses the current file, and leaves only its last record there. */
  void compressCurrent() throws IOException {
    try (AppendOnlyFile current = AppendOnlyFile.open(file);
        AppendOnlyFile next = AppendOnlyFile.open(unfinished())) {
      // The sink goes on after this record. In an empty file it would repeat several pieces.
      ByteBuffer newest = ByteBuffer.wrap(lastLine(current.content()));
      next.content().truncate(0);
      while (newest.hasRemaining()) {
        int unused = next.end().write(newest);
      }
      next.end().force(true);
      Files.move(file, remainder());
      // After a power failure, the second rename alone would have replaced the records.
      AppendOnlyFile.forceDirectory(file);
      Files.move(unfinished(), file);
    }
    finish();
  }

  void compressRotated(Path rotated) throws IOException {
    Files.move(rotated, remainder());
    finish();
  }

  /** Compresses what is left of the source. */
  void finish() throws IOException {
    AppendOnlyFile.forceDirectory(file);
    try (AppendOnlyFile source = AppendOnlyFile.open(remainder())) {
      FileChannel content = source.content();
      content.truncate(FileTail.endOfLastLine(content, content.size()));
      for (long end = content.size(); end > 0; end = content.size()) {
        long size = Math.max(SMALLEST_PIECE, freeBytes.getAsLong());
        long start = FileTail.endOfLastLine(content, end - size);
        Path piece = nextName(content);
        save(Channels.newInputStream(content.position(start)), piece);
        content.truncate(start).force(true);
      }
      Files.delete(remainder());
    }
  }

  private static byte[] lastLine(FileChannel content) throws IOException {
    long end = FileTail.endOfLastLine(content, content.size());
    long start = Math.max(FileTail.endOfLastLine(content, end - 1), end - LONGEST_LINE);
    return FileTail.read(content, start, (int) (end - start));
  }

  private void save(InputStream lines, Path piece) throws IOException {
    try (AppendOnlyFile target = AppendOnlyFile.open(unfinished());
        GZIPOutputStream out =
            new GZIPOutputStream(Channels.newOutputStream(target.content().truncate(0)), BUFFER)) {
      lines.transferTo(out);
      out.finish();
      target.content().force(true);
    }
    Files.move(unfinished(), piece);
    AppendOnlyFile.forceDirectory(file);
  }

  /** As a rotated file is named, so that a restore finds it. */
  private Path nextName(FileChannel content) throws IOException {
    Matcher sequence = SEQUENCE.matcher(new String(lastLine(content), StandardCharsets.UTF_8));
    String name =
        file.getFileName() + RotatedFiles.UNTIL + (sequence.find() ? sequence.group(1) : "0");
    Path free = file.resolveSibling(name + ".gz");
    for (int i = 1; Files.exists(free); i++) {
      free = file.resolveSibling(name + "." + i + ".gz");
    }
    return free;
  }

  /** Readers take it for a rotated file, but {@link RotatedFiles} does not. */
  private Path remainder() {
    return file.resolveSibling(file.getFileName() + RotatedFiles.UNTIL + "compressed");
  }

  /** Hidden, so that no collector takes it for an audit file. */
  private Path unfinished() {
    return file.resolveSibling(".audit-compressing");
  }
}
