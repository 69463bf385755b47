// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.common.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

/** Writes a private directory completely and durably, or removes it again. */
final class NewDirectory {
  private NewDirectory() {}

  /** Writes the files. */
  @FunctionalInterface
  interface Content {
    void write() throws IOException;
  }

  /** Fails with {@link java.nio.file.FileAlreadyExistsException} if the directory exists. */
  static void fill(Path directory, Content content) throws IOException {
    Fsync.createDirectories(parentOf(directory));
    Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    try {
      content.write();
      Fsync.forceWithName(directory);
    } catch (IOException | RuntimeException e) {
      try (Stream<Path> all = Files.walk(directory)) {
        for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(each);
        }
      }
      throw e;
    }
  }

  static void write(Path file, String text) throws IOException {
    Fsync.createDirectories(parentOf(file));
    Files.writeString(file, text);
    Fsync.forceWithName(file);
  }

  /** Writes a new file that only its owner can read. */
  static void writeSecret(Path file, byte[] content) throws IOException {
    Fsync.createDirectories(parentOf(file));
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.write(file, content);
    Fsync.forceWithName(file);
  }

  private static Path parentOf(Path path) {
    return Objects.requireNonNull(path.toAbsolutePath().getParent());
  }
}
