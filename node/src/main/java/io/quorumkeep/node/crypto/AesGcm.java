// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * AES-256-GCM (NIST SP 800-38D) with a 96-bit nonce and a 128-bit tag, by SunJCE.
 *
 * <p>The caller owns the key array and wipes it. A nonce must never be used twice with one key to
 * seal.
 */
public final class AesGcm {
  /** The length of a key, in bytes. */
  public static final int KEY_BYTES = 32;

  /** The length of a nonce, in bytes. */
  public static final int NONCE_BYTES = 12;

  /** The length of the tag that follows the ciphertext, in bytes. */
  public static final int TAG_BYTES = 16;

  private static final String CIPHER = "AES/GCM/NoPadding";
  private static final GCMParameterSpec BLANK_NONCE =
      new GCMParameterSpec(TAG_BYTES * Byte.SIZE, JcaCiphers.blank(NONCE_BYTES));

  private AesGcm() {}

  /** Returns ciphertext ‖ tag. */
  public static byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
    WipeableSecretKey aes = new WipeableSecretKey("AES", key);
    Cipher cipher = JcaCiphers.get(CIPHER);
    try {
      cipher.init(Cipher.ENCRYPT_MODE, aes, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
      cipher.updateAAD(associatedData);
      return cipher.doFinal(plaintext);
    } catch (GeneralSecurityException e) {
      throw new CryptoException("AES-256-GCM encryption failed", e);
    } finally {
      aes.destroy();
      wipe(cipher);
    }
  }

  /**
   * Opens ciphertext ‖ tag, which are the bytes of {@code sealed} from {@code offset} to its end.
   *
   * @throws UnwrapException if the tag is not theirs
   */
  public static byte[] open(
      byte[] key, byte[] nonce, byte[] associatedData, byte[] sealed, int offset) {
    Cipher cipher = JcaCiphers.get(CIPHER);
    try {
      return open(cipher, key, nonce, associatedData, sealed, offset);
    } finally {
      wipe(cipher);
    }
  }

  /**
   * Like the public overload, but with a cipher of {@link #newCipher}. That cipher keeps the key,
   * which makes its next use of the same key faster, so the caller must {@link #wipe} it when done.
   */
  static byte[] open(
      Cipher cipher, byte[] key, byte[] nonce, byte[] associatedData, byte[] sealed, int offset) {
    int length = sealed.length - offset;
    if (length < TAG_BYTES) {
      throw new UnwrapException();
    }
    WipeableSecretKey aes = new WipeableSecretKey("AES", key);
    try {
      cipher.init(Cipher.DECRYPT_MODE, aes, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
      cipher.updateAAD(associatedData);
      return cipher.doFinal(sealed, offset, length);
    } catch (AEADBadTagException e) {
      throw new UnwrapException();
    } catch (GeneralSecurityException e) {
      throw new CryptoException("AES-256-GCM decryption failed", e);
    } finally {
      aes.destroy();
    }
  }

  /** Makes a cipher forget its key. */
  static void wipe(Cipher cipher) {
    JcaCiphers.wipe(cipher, "AES", BLANK_NONCE);
  }

  /** A cipher for one thread at a time. */
  static Cipher newCipher() {
    return JcaCiphers.create(CIPHER);
  }
}
