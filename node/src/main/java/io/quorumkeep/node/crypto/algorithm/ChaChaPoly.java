// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.JcaCiphers;
import io.quorumkeep.node.crypto.UnwrapException;
import io.quorumkeep.node.crypto.WipeableSecretKey;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;

/** ChaCha20-Poly1305 (RFC 8439), by SunJCE. */
final class ChaChaPoly {
  private static final String CIPHER = "ChaCha20-Poly1305";
  private static final String KEY_ALGORITHM = "ChaCha20";
  private static final IvParameterSpec BLANK_NONCE =
      new IvParameterSpec(JcaCiphers.blank(EncryptionScheme.NONCE_BYTES));
  private static final int TAG_BYTES = 16;

  private ChaChaPoly() {}

  /** Returns ciphertext ‖ tag. */
  static byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
    WipeableSecretKey chacha = new WipeableSecretKey(KEY_ALGORITHM, key);
    Cipher cipher = JcaCiphers.get(CIPHER);
    try {
      cipher.init(Cipher.ENCRYPT_MODE, chacha, new IvParameterSpec(nonce));
      cipher.updateAAD(associatedData);
      return cipher.doFinal(plaintext);
    } catch (GeneralSecurityException e) {
      throw new CryptoException("ChaCha20-Poly1305 encryption failed", e);
    } finally {
      chacha.destroy();
      JcaCiphers.wipe(cipher, KEY_ALGORITHM, BLANK_NONCE);
    }
  }

  /** Opens what {@link #seal} made, from {@code offset} to the end of {@code sealed}. */
  static byte[] open(byte[] key, byte[] nonce, byte[] associatedData, byte[] sealed, int offset) {
    if (sealed.length - offset < TAG_BYTES) {
      throw new UnwrapException();
    }
    WipeableSecretKey chacha = new WipeableSecretKey(KEY_ALGORITHM, key);
    Cipher cipher = JcaCiphers.get(CIPHER);
    try {
      cipher.init(Cipher.DECRYPT_MODE, chacha, new IvParameterSpec(nonce));
      cipher.updateAAD(associatedData);
      return cipher.doFinal(sealed, offset, sealed.length - offset);
    } catch (AEADBadTagException e) {
      throw new UnwrapException();
    } catch (GeneralSecurityException e) {
      throw new CryptoException("ChaCha20-Poly1305 decryption failed", e);
    } finally {
      chacha.destroy();
      JcaCiphers.wipe(cipher, KEY_ALGORITHM, BLANK_NONCE);
    }
  }
}
