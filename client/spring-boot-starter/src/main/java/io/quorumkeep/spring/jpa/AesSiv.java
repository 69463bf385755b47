// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** AES-SIV of RFC 5297, with one item of associated data. The JDK has neither it nor CMAC. */
final class AesSiv {
  private static final int BLOCK = 16;

  private AesSiv() {}

  /** Returns the synthetic IV, followed by the encrypted value. */
  static byte[] encrypt(byte[] key, byte[] associatedData, byte[] value) {
    try {
      byte[] iv = s2v(key, associatedData, value);
      byte[] ciphertext = Arrays.copyOf(iv, BLOCK + value.length);
      ctr(key, iv).doFinal(value, 0, value.length, ciphertext, BLOCK);
      return ciphertext;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM cannot encrypt with AES", e);
    }
  }

  /** Null if the ciphertext is not authentic. */
  static byte @Nullable [] decrypt(byte[] key, byte[] associatedData, byte[] ciphertext) {
    if (ciphertext.length < BLOCK) {
      return null;
    }
    try {
      byte[] iv = Arrays.copyOf(ciphertext, BLOCK);
      byte[] value = ctr(key, iv).doFinal(ciphertext, BLOCK, ciphertext.length - BLOCK);
      if (MessageDigest.isEqual(iv, s2v(key, associatedData, value))) {
        return value;
      }
      Arrays.fill(value, (byte) 0);
      return null;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM cannot decrypt with AES", e);
    }
  }

  private static Cipher ctr(byte[] key, byte[] iv) throws GeneralSecurityException {
    byte[] counter = iv.clone();
    counter[8] &= 0x7f;
    counter[12] &= 0x7f;
    int half = key.length / 2;
    Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(key, half, half, "AES"),
        new IvParameterSpec(counter));
    return cipher;
  }

  private static byte[] s2v(byte[] key, byte[] associatedData, byte[] value)
      throws GeneralSecurityException {
    Cipher cbc = Cipher.getInstance("AES/CBC/NoPadding");
    byte[] zero = new byte[BLOCK];
    cbc.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(key, 0, key.length / 2, "AES"),
        new IvParameterSpec(zero));
    byte[] subkey = doubled(cbc.doFinal(zero));
    byte[] chain = xorEnd(doubled(cmac(cbc, subkey, zero)), cmac(cbc, subkey, associatedData));
    byte[] last =
        value.length >= BLOCK
            ? xorEnd(value.clone(), chain)
            : xorEnd(padded(value), doubled(chain));
    try {
      return cmac(cbc, subkey, last);
    } finally {
      Arrays.fill(last, (byte) 0);
      Arrays.fill(subkey, (byte) 0);
    }
  }

  /** RFC 4493: the last block of CBC, after a subkey was added to the message's last block. */
  private static byte[] cmac(Cipher cbc, byte[] subkey, byte[] message)
      throws GeneralSecurityException {
    byte[] blocks =
        message.length > 0 && message.length % BLOCK == 0
            ? xorEnd(message.clone(), subkey)
            : xorEnd(padded(message), doubled(subkey));
    byte[] encrypted = cbc.doFinal(blocks);
    Arrays.fill(blocks, (byte) 0);
    return Arrays.copyOfRange(encrypted, encrypted.length - BLOCK, encrypted.length);
  }

  private static byte[] padded(byte[] message) {
    byte[] blocks = Arrays.copyOf(message, (message.length / BLOCK + 1) * BLOCK);
    blocks[message.length] = (byte) 0x80;
    return blocks;
  }

  private static byte[] xorEnd(byte[] target, byte[] block) {
    for (int i = 0; i < BLOCK; i++) {
      target[target.length - BLOCK + i] ^= block[i];
    }
    return target;
  }

  /** Multiplies by x in GF(2^128), without a branch. */
  private static byte[] doubled(byte[] block) {
    long high = ByteBuffer.wrap(block).getLong(0);
    long low = ByteBuffer.wrap(block).getLong(8);
    return ByteBuffer.allocate(BLOCK)
        .putLong((high << 1) | (low >>> 63))
        .putLong((low << 1) ^ ((high >> 63) & 0x87))
        .array();
  }
}
