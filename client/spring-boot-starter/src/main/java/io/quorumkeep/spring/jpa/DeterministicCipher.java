// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The format of release 0.4: the SIV construction of Rogaway and Shrimpton, with HMAC-SHA-256 as
 * its PRF and AES-256-CTR. A ciphertext is a format byte, the 16-byte synthetic IV, and the
 * encrypted value.
 */
final class DeterministicCipher {
  /** The HMAC key, and then the AES key. */
  static final int KEY_BYTES = 64;

  private static final byte FORMAT = (byte) 0xd1;
  private static final int HALF = KEY_BYTES / 2;
  private static final int IV_BYTES = 16;

  private DeterministicCipher() {}

  static boolean isCiphertext(byte[] bytes) {
    return bytes.length > IV_BYTES && bytes[0] == FORMAT;
  }

  static byte[] encrypt(byte[] key, byte[] value) {
    byte[] iv = iv(key, value);
    return ByteBuffer.allocate(1 + IV_BYTES + value.length)
        .put(FORMAT)
        .put(iv)
        .put(ctr(key, iv, value, 0))
        .array();
  }

  /** Null if the ciphertext is not authentic. */
  static byte @Nullable [] decrypt(byte[] key, byte[] ciphertext) {
    byte[] iv = Arrays.copyOfRange(ciphertext, 1, 1 + IV_BYTES);
    byte[] value = ctr(key, iv, ciphertext, 1 + IV_BYTES);
    if (!MessageDigest.isEqual(iv, iv(key, value))) {
      Arrays.fill(value, (byte) 0);
      return null;
    }
    return value;
  }

  private static byte[] iv(byte[] key, byte[] value) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, 0, HALF, "HmacSHA256"));
      return Arrays.copyOf(mac.doFinal(value), IV_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM has no HMAC-SHA-256", e);
    }
  }

  private static byte[] ctr(byte[] key, byte[] iv, byte[] input, int offset) {
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(
          Cipher.ENCRYPT_MODE, new SecretKeySpec(key, HALF, HALF, "AES"), new IvParameterSpec(iv));
      return cipher.doFinal(input, offset, input.length - offset);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM has no AES-256-CTR", e);
    }
  }
}
