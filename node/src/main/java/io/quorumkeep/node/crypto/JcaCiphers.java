// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.security.GeneralSecurityException;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * The ciphers of SunJCE. Creating one costs several times as much as using it, so each thread has
 * one per transformation.
 *
 * <p>A cipher keeps its key until it gets another one, and a thread may idle for longer than a key
 * lives. So each use of a secret key ends with {@link #wipe}. A private key cannot be overwritten,
 * so it gets a cipher from {@link #create}, which is garbage afterwards.
 */
public final class JcaCiphers {
  private static final String PROVIDER = "SunJCE";
  private static final int BLANK_KEY_BYTES = 32;
  private static final ThreadLocal<Map<String, Cipher>> CIPHERS =
      ThreadLocal.withInitial(HashMap::new);

  private JcaCiphers() {}

  /** The cipher of this thread. Initialize it for each operation. */
  public static Cipher get(String transformation) {
    return CIPHERS.get().computeIfAbsent(transformation, JcaCiphers::create);
  }

  /**
   * Makes a cipher overwrite its key and its key schedule, by giving it a dummy key.
   *
   * @param algorithm of the cipher's keys, such as {@code AES}
   * @param parameters any that the cipher accepts; null if it needs none
   */
  public static void wipe(
      Cipher cipher, String algorithm, @Nullable AlgorithmParameterSpec parameters) {
    WipeableSecretKey key = new WipeableSecretKey(algorithm, blank(BLANK_KEY_BYTES));
    try {
      cipher.init(Cipher.DECRYPT_MODE, key, parameters);
    } catch (GeneralSecurityException e) {
      throw new CryptoException(cipher.getAlgorithm() + " cannot overwrite its key", e);
    } finally {
      key.destroy();
    }
  }

  /**
   * A dummy key or nonce for {@link #wipe}. Some JDKs refuse the same ChaCha20 key and nonce twice
   * in a row even for decryption, and the key that they compare with has just been zeroized. So the
   * bytes are 0x01, and not zero.
   */
  public static byte[] blank(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) 1);
    return bytes;
  }

  /** A cipher that belongs to no thread. */
  public static Cipher create(String transformation) {
    try {
      return Cipher.getInstance(transformation, PROVIDER);
    } catch (GeneralSecurityException e) {
      throw new CryptoException(
          "this JDK has no " + transformation + " from provider " + PROVIDER, e);
    }
  }
}
