// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.crypto.OffHeapSecret;
import io.quorumkeep.node.crypto.SealedBox;
import io.quorumkeep.node.crypto.SecretBytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * One person's share of an unseal key, as text of 12 groups of 6 characters. {@code
 * docs/internals/formats.md} has the bytes.
 *
 * @param keyId of the unseal key
 * @param index from 1
 */
record UnsealShare(byte[] keyId, int threshold, int index, OffHeapSecret value)
    implements AutoCloseable {
  private static final byte FORMAT = 1;
  private static final int CHECK_BYTES = 4;
  private static final int CHECKED_BYTES = 1 + UnsealKey.ID_BYTES + 2 + SealedBox.SEED_BYTES;

  /** The text, which the caller wipes. */
  byte[] encode() {
    ByteBuffer out =
        ByteBuffer.allocate(CHECKED_BYTES + CHECK_BYTES)
            .put(FORMAT)
            .put(keyId)
            .put((byte) threshold)
            .put((byte) index);
    value.lend(out::put);
    out.put(check(out.array()));
    byte[] text = Base32.encode(out.array());
    Arrays.fill(out.array(), (byte) 0);
    return text;
  }

  /**
   * Reads a share; the caller closes it.
   *
   * @throws UnsealException if the text is none, or has a typing error
   */
  static UnsealShare decode(byte[] text) {
    byte[] bytes = {};
    try {
      bytes = Base32.decode(text);
      if (bytes.length == CHECKED_BYTES + CHECK_BYTES
          && bytes[0] == FORMAT
          && Arrays.equals(check(bytes), Arrays.copyOfRange(bytes, CHECKED_BYTES, bytes.length))) {
        return read(ByteBuffer.wrap(bytes).position(1));
      }
      throw new UnsealException("this is not a share, or it has a typo");
    } catch (IllegalArgumentException e) {
      throw new UnsealException("this is not a share, or it has a typo", e);
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  private static UnsealShare read(ByteBuffer in) {
    byte[] keyId = new byte[UnsealKey.ID_BYTES];
    in.get(keyId);
    int threshold = Byte.toUnsignedInt(in.get());
    int index = Byte.toUnsignedInt(in.get());
    byte[] value = new byte[SealedBox.SEED_BYTES];
    in.get(value);
    return new UnsealShare(
        keyId, threshold, index, OffHeapSecret.take(SecretBytes.takeOwnership(value)));
  }

  boolean isOf(UnsealKey key) {
    return Arrays.equals(keyId, key.id())
        && threshold == key.threshold()
        && index >= 1
        && index <= key.shares();
  }

  @Override
  public void close() {
    value.close();
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return index;
  }

  @Override
  public String toString() {
    return "UnsealShare(" + index + ", redacted)";
  }

  private static byte[] check(byte[] bytes) {
    MessageDigest digest = Hashing.newSha256();
    digest.update(bytes, 0, CHECKED_BYTES);
    return Arrays.copyOf(digest.digest(), CHECK_BYTES);
  }
}
