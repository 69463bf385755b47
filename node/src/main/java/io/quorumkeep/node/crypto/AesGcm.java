// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * AES-256-GCM (NIST SP 800-38D) with a 96-bit nonce and a 128-bit tag, by SunJCE.
 *
 * <p>One cipher per thread, initialized for each operation: creating one costs several times as
 * much as using it. The caller owns the key array and wipes it; a nonce must never be used twice
 * with one key to seal.
 */
public final class AesGcm {
  /** The length of a key, in bytes. */
  public static final int KEY_BYTES = 32;

  /** The length of a nonce, in bytes. */
  public static final int NONCE_BYTES = 12;

  /** The length of the tag that follows the ciphertext, in bytes. */
  public static final int TAG_BYTES = 16;

  private static final String PROVIDER = "SunJCE";
  private static final ThreadLocal<Cipher> CIPHER = ThreadLocal.withInitial(AesGcm::newCipher);

  private AesGcm() {}

  /** Returns ciphertext ‖ tag. */
  public static byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
    WipeableSecretKey aes = new WipeableSecretKey("AES", key);
    try {
      Cipher cipher = CIPHER.get();
      cipher.init(Cipher.ENCRYPT_MODE, aes, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
      cipher.updateAAD(associatedData);
      return cipher.doFinal(plaintext);
    } catch (GeneralSecurityException e) {
      throw new CryptoException("AES-256-GCM encryption failed", e);
    } finally {
      aes.destroy();
    }
  }

  /**
   * Opens ciphertext ‖ tag, which are the bytes of {@code sealed} from {@code offset} to its end.
   *
   * @throws UnwrapException if the tag is not theirs
   */
  public static byte[] open(
      byte[] key, byte[] nonce, byte[] associatedData, byte[] sealed, int offset) {
    return open(CIPHER.get(), key, nonce, associatedData, sealed, offset);
  }

  /** As the other one, with a cipher of {@link #newCipher}. It is fast with the key it had last. */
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
    WipeableSecretKey blank = new WipeableSecretKey("AES", new byte[KEY_BYTES]);
    try {
      GCMParameterSpec start = new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[NONCE_BYTES]);
      cipher.init(Cipher.DECRYPT_MODE, blank, start);
    } catch (GeneralSecurityException e) {
      throw new CryptoException("AES-256-GCM rekeying failed", e);
    }
  }

  /** A cipher for one thread at a time. */
  static Cipher newCipher() {
    try {
      return Cipher.getInstance("AES/GCM/NoPadding", PROVIDER);
    } catch (GeneralSecurityException e) {
      throw new CryptoException("this JDK has no AES-GCM from provider " + PROVIDER, e);
    }
  }
}
