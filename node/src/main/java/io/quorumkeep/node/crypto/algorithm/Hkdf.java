// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * HKDF (RFC 5869), extract and expand. The JDK has it only since version 25, and Bouncy Castle's
 * leaves its input and output on the heap.
 *
 * @param hmac such as {@code HmacSHA256}
 */
record Hkdf(String hmac, int blockBytes) {
  static final Hkdf SHA_256 = new Hkdf("HmacSHA256", 32);
  static final Hkdf SHA_384 = new Hkdf("HmacSHA384", 48);
  static final Hkdf SHA_512 = new Hkdf("HmacSHA512", 64);

  private static final int MAX_BLOCKS = 255;

  /** How many bytes can be derived for one purpose. */
  int maxBytes() {
    return MAX_BLOCKS * blockBytes;
  }

  /** Derives at most {@link #maxBytes} bytes. The caller wipes the key and the result. */
  byte[] derive(byte[] key, byte[] salt, byte[] info, int length) {
    byte[] extracted =
        HmacAuthentication.compute(hmac, salt.length == 0 ? new byte[blockBytes] : salt, key);
    byte[] derived = new byte[length];
    for (int at = 0; at < length; at += blockBytes) {
      int previous = Math.min(at, blockBytes);
      byte[] input =
          ByteBuffer.allocate(previous + info.length + 1)
              .put(derived, at - previous, previous)
              .put(info)
              .put((byte) (at / blockBytes + 1))
              .array();
      byte[] block = HmacAuthentication.compute(hmac, extracted, input);
      System.arraycopy(block, 0, derived, at, Math.min(blockBytes, length - at));
      Arrays.fill(input, (byte) 0);
      Arrays.fill(block, (byte) 0);
    }
    Arrays.fill(extracted, (byte) 0);
    return derived;
  }
}
