// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static java.util.Objects.requireNonNull;

import io.quorumkeep.common.Fsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * Slots in a file of fixed size. The file is there in full length, and its name is on the disk,
 * before a secret is written to it: no secret is ever in a file that is renamed, shortened or
 * removed, which would leave it in free blocks.
 */
final class FileSlotStorage implements EpochSlotStorage {
  private static final int BYTES = 2 * EpochFileSlot.BYTES;
  private static final Set<PosixFilePermission> OWNER =
      EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

  private final Path path;

  private FileSlotStorage(Path path) {
    this.path = path;
  }

  /**
   * Opens the file, or makes an empty one with mode 0600.
   *
   * @throws EpochFileException if it is open to others, or of another size
   */
  static FileSlotStorage open(Path path) throws IOException {
    if (!Files.exists(path)) {
      Files.createFile(path, PosixFilePermissions.asFileAttribute(OWNER));
    }
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
    if (!OWNER.containsAll(permissions)) {
      throw new EpochFileException(
          "the epoch file "
              + path
              + " has permissions "
              + PosixFilePermissions.toString(permissions)
              + ": only its owner may read it; run chmod 600 on it");
    }
    complete(path);
    return new FileSlotStorage(path);
  }

  /** Gives the file its size if a crash came before that, and makes its name durable. */
  private static void complete(Path path) throws IOException {
    long size = Files.size(path);
    if (size > BYTES || (size < BYTES && !isBlank(Files.readAllBytes(path)))) {
      throw new EpochFileException.Corrupt(
          "the epoch file " + path + " has " + size + " bytes instead of " + BYTES);
    }
    if (size < BYTES) {
      write(path, 0, new byte[BYTES]);
    }
    Path directory = requireNonNull(path.toAbsolutePath().getParent());
    Fsync.force(directory);
  }

  /** Leaves a blank file of the right size. */
  static void wipe(Path path) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    write(path, 0, new byte[BYTES]);
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
      channel.truncate(BYTES).force(true);
    }
  }

  private static boolean isBlank(byte[] bytes) {
    return Arrays.equals(bytes, new byte[bytes.length]);
  }

  @Override
  public byte[] read() throws IOException {
    return Files.readAllBytes(path);
  }

  @Override
  public void write(int slot, byte[] bytes) throws IOException {
    int at = slot * EpochFileSlot.BYTES;
    write(path, at, bytes);
    if (!Arrays.equals(read(), at, at + EpochFileSlot.BYTES, bytes, 0, EpochFileSlot.BYTES)) {
      throw new IOException("read-back verification failed");
    }
  }

  private static void write(Path path, long at, byte[] bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
      while (buffer.hasRemaining()) {
        channel.write(buffer, at + buffer.position());
      }
      channel.force(true);
    }
  }
}
