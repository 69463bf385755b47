// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Corrupts files in place, so that hard links and open descriptors see the damage too. */
public final class FileDamage {
  private FileDamage() {}

  /** The non-empty files whose relative path matches a regular expression, largest first. */
  public static List<Path> find(Path directory, String regex) {
    Map<Path, Long> sizes = new TreeMap<>();
    collect(directory.toFile(), sizes);
    return sizes.entrySet().stream()
        .filter(file -> file.getValue() > 0)
        .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .filter(file -> directory.relativize(file).toString().matches(regex))
        .toList();
  }

  /** Unlike {@link Files#walk}, this tolerates a running node that deletes files. */
  private static void collect(File file, Map<Path, Long> sizes) {
    File[] children = file.listFiles();
    if (children == null) {
      sizes.put(file.toPath(), file.length());
    } else {
      Stream.of(children).forEach(child -> collect(child, sizes));
    }
  }

  /** The length without trailing zeros, which is the used part of a preallocated log segment. */
  public static long usedLength(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] == 0) {
      length--;
    }
    return length;
  }

  /** Flips one bit, 0 to 7, of the byte at {@code offset}. */
  public static void flip(Path file, long offset, int bit) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer one = ByteBuffer.allocate(1);
      if (channel.read(one, offset) != 1) {
        throw new EOFException(file + " has no byte at " + offset);
      }
      channel.write(one.put(0, (byte) (one.get(0) ^ (1 << bit))).flip(), offset);
      channel.force(false);
    }
  }

  public static void truncate(Path file, long length) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(length).force(true);
    }
  }

  /** Copies the content of a stopped node's directory, with modes and hard links. */
  public static void copy(Path from, Path to) {
    NativeTools.run("cp", "-aT", from.toString(), to.toString());
  }
}
