// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.common.Hashing;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.function.Predicate;

/**
 * A file of lines that is made from the lines of another. Until it is whole, it has another name,
 * under which it is found again after an interruption.
 */
final class ResumableFile implements AutoCloseable {
  private static final int SAMPLE_BYTES = 64 << 10;
  private static final int NAME_DIGITS = 8;

  private final Path target;
  private final Path part;
  private final FileChannel channel;
  private final long lines;
  private final Writer writer;

  private ResumableFile(Path target, Path part, FileChannel channel) throws IOException {
    this.target = target;
    this.part = part;
    this.channel = channel;
    this.lines = keepWholeLines();
    this.writer =
        new BufferedWriter(
            new OutputStreamWriter(Channels.newOutputStream(channel), StandardCharsets.UTF_8));
  }

  /**
   * Goes on with what was begun for the same source and purpose, or begins.
   *
   * @param purpose what is done with the lines
   */
  static ResumableFile open(String name, Path source, String purpose) throws IOException {
    Path target = OutputTarget.place(name);
    Path part = Path.of(target + "." + id(source, purpose) + ".part");
    FileChannel channel;
    try {
      channel =
          FileChannel.open(
              part, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw OutputTarget.unwritable(name, e);
    }
    if (!isLocked(channel)) {
      channel.close();
      throw new UsageException("another command is writing " + name + "; wait until it finishes");
    }
    // That command may have been done just now.
    OutputTarget.place(name);
    return new ResumableFile(target, part, channel);
  }

  private static boolean isLocked(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  /** So that lines of two sources are never mixed. */
  private static String id(Path source, String purpose) throws IOException {
    try (InputStream in = Files.newInputStream(source)) {
      MessageDigest digest = Hashing.newSha256();
      digest.update((purpose + "\n" + Files.size(source) + "\n").getBytes(StandardCharsets.UTF_8));
      digest.update(in.readNBytes(SAMPLE_BYTES));
      return HexFormat.of().formatHex(digest.digest()).substring(0, NAME_DIGITS);
    }
  }

  /** Cuts off the end of a line that was not written as a whole, and counts the others. */
  private long keepWholeLines() throws IOException {
    long count = 0;
    long end = 0;
    long position = 0;
    byte[] piece = new byte[SAMPLE_BYTES];
    for (int length = channel.read(ByteBuffer.wrap(piece));
        length >= 0;
        length = channel.read(ByteBuffer.wrap(piece))) {
      for (int i = 0; i < length; i++) {
        if (piece[i] == '\n') {
          count++;
          end = position + i + 1;
        }
      }
      position += length;
    }
    channel.truncate(end).position(end);
    return count;
  }

  /** Counts the lines from before this run that are like this. */
  long count(Predicate<String> wanted) throws IOException {
    // To open the file again, and to close that, would give up the lock.
    channel.position(0);
    return new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8))
        .lines()
        .filter(wanted)
        .count();
  }

  /** How many lines there were before this run. */
  long linesBefore() {
    return lines;
  }

  void add(String line) throws IOException {
    try {
      writer.write(line);
      writer.write('\n');
    } catch (IOException e) {
      throw OutputTarget.unwritable(target.toString(), e);
    }
  }

  /** All lines are there: gives the file its name. */
  void finish() throws IOException {
    try {
      writer.flush();
      channel.force(true);
    } catch (IOException e) {
      throw OutputTarget.unwritable(target.toString(), e);
    }
    OutputTarget.publish(part, target);
  }

  /** What was added is kept, also if the file is not whole. */
  @Override
  public void close() throws IOException {
    try (channel) {
      writer.flush();
      if (channel.size() == 0) {
        Files.deleteIfExists(part);
      }
    }
  }
}
