// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import io.quorumkeep.common.Hashing;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The output of {@code backup unlock} for a backup archive. Each entry is "QKU1", the SHA-256 of
 * some sealed keys, a u16 length, and their plaintext.
 */
public final class UnlockedArchiveKeys {
  private static final int MAGIC = 0x514b5531;
  private static final int DIGEST_BYTES = 32;
  private static final int HEADER_BYTES = Integer.BYTES + DIGEST_BYTES + Short.BYTES;

  private UnlockedArchiveKeys() {}

  /** Appends an entry. */
  public static void write(OutputStream out, byte[] sealed, byte[] plaintext) throws IOException {
    out.write(
        ByteBuffer.allocate(HEADER_BYTES)
            .putInt(MAGIC)
            .put(Hashing.sha256(sealed))
            .putShort((short) plaintext.length)
            .array());
    out.write(plaintext);
  }

  /**
   * Returns a copy of the plaintext of {@code sealed}, which the caller zeroizes.
   *
   * @throws BackupException if there is no such entry
   */
  public static byte[] find(byte[] unlocked, byte[] sealed) {
    byte[] wanted = Hashing.sha256(sealed);
    byte[] digest = new byte[DIGEST_BYTES];
    ByteBuffer in = ByteBuffer.wrap(unlocked);
    while (in.remaining() >= HEADER_BYTES && in.getInt() == MAGIC) {
      int length = Short.toUnsignedInt(in.get(digest).getShort());
      if (length > in.remaining()) {
        break;
      }
      if (Arrays.equals(digest, wanted)) {
        return Arrays.copyOfRange(unlocked, in.position(), in.position() + length);
      }
      in.position(in.position() + length);
    }
    throw new BackupException(
        "--key lacks a key that this archive needs: run 'backup unlock' on the archive again");
  }
}
