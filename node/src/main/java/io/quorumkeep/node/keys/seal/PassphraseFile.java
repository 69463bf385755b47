// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.SecretBytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * Reads a passphrase or a PIN from a file that only its owner can read (mode 0600 or 0400), or that
 * belongs to root and that one group can read, as Kubernetes mounts secrets. The line end that
 * editors add is not part of it. It is bytes, never a {@code String}.
 */
final class PassphraseFile {
  private static final int MIN_PASSPHRASE_BYTES = 12;
  private static final int MIN_PIN_BYTES = 4;
  private static final int MAX_BYTES = 1024;
  private static final Set<PosixFilePermission> OWNER =
      EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
  private static final int ROOT = 0;
  private static final Path THIS_PROCESS = Path.of("/proc/self");

  private PassphraseFile() {}

  /**
   * Reads the passphrase.
   *
   * @throws UnsealException if the file is missing, open to others, too short or too long
   */
  static SecretBytes read(Path file) {
    return read(file, "passphrase", MIN_PASSPHRASE_BYTES);
  }

  /**
   * Reads the PIN of an HSM, which locks itself after a few wrong ones, so a short PIN will do.
   *
   * @throws UnsealException if the file is missing, open to others, too short or too long
   */
  static SecretBytes readPin(Path file) {
    return read(file, "PIN", MIN_PIN_BYTES);
  }

  private static SecretBytes read(Path file, String what, int minBytes) {
    byte[] buffer = new byte[MAX_BYTES + 1];
    try {
      requirePrivate(file, what);
      int length;
      try (InputStream in = Files.newInputStream(file)) {
        length = in.readNBytes(buffer, 0, buffer.length);
      }
      return SecretBytes.takeOwnership(
          Arrays.copyOf(
              buffer, check(withoutLineEnds(buffer, length), minBytes, what + " in " + file)));
    } catch (IOException e) {
      throw new UnsealException("cannot read the " + what + " file " + file, e);
    } finally {
      Arrays.fill(buffer, (byte) 0);
    }
  }

  private static void requirePrivate(Path file, String what) throws IOException {
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
    if (!isPrivate(permissions, user(file), user(THIS_PROCESS))) {
      throw new UnsealException(
          "the "
              + what
              + " file "
              + file
              + " has permissions "
              + PosixFilePermissions.toString(permissions)
              + ": only its owner may read it; run chmod 600 on it");
    }
  }

  /** Whether nobody but the reader, and root, is meant to read a file. */
  static boolean isPrivate(Set<PosixFilePermission> permissions, int owner, int reader) {
    EnumSet<PosixFilePermission> allowed = EnumSet.copyOf(OWNER);
    if (owner == ROOT && reader != ROOT) {
      allowed.add(PosixFilePermission.GROUP_READ);
    }
    return allowed.containsAll(permissions);
  }

  private static int user(Path path) throws IOException {
    return (int) Files.getAttribute(path, "unix:uid");
  }

  private static int withoutLineEnds(byte[] bytes, int read) {
    int length = read;
    while (length > 0 && (bytes[length - 1] == '\n' || bytes[length - 1] == '\r')) {
      length--;
    }
    return length;
  }

  private static int check(int length, int minBytes, String what) {
    if (length > MAX_BYTES) {
      throw new UnsealException("the " + what + " is longer than " + MAX_BYTES + " bytes");
    }
    if (length < minBytes) {
      throw new UnsealException("the " + what + " is shorter than " + minBytes + " bytes");
    }
    return length;
  }
}
