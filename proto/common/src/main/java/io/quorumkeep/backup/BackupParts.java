// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a backup as one stream in plaintext.
 *
 * <p>Each part is encrypted with AES-256-GCM under the key of the backup. Its nonce is its number
 * and whether it is the last, and its associated data the digest of the description. So no part can
 * be changed, moved, left out or taken from another backup, and none can be missing at the end.
 */
public final class BackupParts extends PieceStream {
  /** How much a part holds in plaintext, in bytes. The last holds less, or nothing. */
  public static final int PART_BYTES = 1 << 20;

  private static final int TAG_BYTES = 16;
  private static final int NONCE_BYTES = 12;

  private final PushbackInputStream in;
  private final Cipher cipher;
  private long number;
  private boolean ended;

  /** Decrypts one part. */
  @FunctionalInterface
  public interface Cipher {
    /**
     * Decrypts.
     *
     * @throws BackupException if the part was changed, or is not of this backup
     */
    byte[] open(byte[] nonce, byte[] part);
  }

  /**
   * Opens the parts as {@link BackupFiles} has them.
   *
   * @param in is closed with this
   */
  public BackupParts(InputStream in, Cipher cipher) {
    this.in = new PushbackInputStream(in, 1);
    this.cipher = cipher;
  }

  /** The nonce of a part: {@code u8 last, 3 zero bytes, u64 number}. */
  public static byte[] nonce(long number, boolean last) {
    return ByteBuffer.allocate(NONCE_BYTES)
        .put((byte) (last ? 1 : 0))
        .putLong(NONCE_BYTES - Long.BYTES, number)
        .array();
  }

  @Override
  protected byte @Nullable [] next() throws IOException {
    if (ended) {
      return null;
    }
    byte[] part = part();
    int following = in.read();
    ended = following < 0;
    if (!ended) {
      in.unread(following);
    }
    return cipher.open(nonce(number++, ended), part);
  }

  private byte[] part() throws IOException {
    try {
      DataInputStream data = new DataInputStream(in);
      int length = data.readInt();
      if (length < TAG_BYTES || length > PART_BYTES + TAG_BYTES) {
        throw new BackupException("part " + number + " of the backup has an invalid length");
      }
      byte[] part = new byte[length];
      data.readFully(part);
      return part;
    } catch (EOFException e) {
      throw BackupException.malformed("the backup is truncated in part " + number, e);
    }
  }

  @Override
  public void close() throws IOException {
    super.close();
    in.close();
  }
}
