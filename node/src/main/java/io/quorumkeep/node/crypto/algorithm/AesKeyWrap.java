// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.JcaCiphers;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.WipeableSecretKey;
import java.security.GeneralSecurityException;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;

/**
 * AES key wrapping by NIST SP 800-38F, by SunJCE.
 *
 * @param transformation {@code AES/KW/NoPadding}, for material of a multiple of 8 bytes and at
 *     least 16, or {@code AES/KWP/NoPadding}, for all material
 * @param blockBytes what the length of material must be a multiple of
 * @param minBytes how long material is at least
 */
record AesKeyWrap(SchemeId id, String transformation, int blockBytes, int minBytes)
    implements KeyWrapScheme {
  private static final int SEMIBLOCK_BYTES = 8;

  @Override
  public byte[] wrap(SecretBytes key, SecretBytes target) {
    if (target.length() < minBytes || target.length() % blockBytes != 0) {
      throw new InvalidCryptoInputException();
    }
    try {
      return key.lend(kek -> target.lend(bytes -> run(Cipher.ENCRYPT_MODE, kek, bytes)));
    } catch (Unfit e) {
      throw new CryptoException(name() + " cannot wrap " + target.length() + " bytes");
    }
  }

  @Override
  public SecretBytes unwrap(SecretBytes key, byte[] wrapped) {
    if (wrapped.length < minBytes + SEMIBLOCK_BYTES || wrapped.length % SEMIBLOCK_BYTES != 0) {
      throw new InvalidCryptoInputException();
    }
    try {
      return SecretBytes.takeOwnership(key.lend(kek -> run(Cipher.DECRYPT_MODE, kek, wrapped)));
    } catch (Unfit e) {
      throw new InvalidCryptoInputException();
    }
  }

  private byte[] run(int mode, byte[] kek, byte[] input) {
    WipeableSecretKey aes = new WipeableSecretKey("AES", kek);
    Cipher cipher = JcaCiphers.get(transformation);
    try {
      cipher.init(mode, aes);
      return cipher.doFinal(input);
    } catch (IllegalBlockSizeException | BadPaddingException e) {
      throw new Unfit();
    } catch (GeneralSecurityException e) {
      throw new CryptoException("this JDK has no working " + transformation, e);
    } finally {
      aes.destroy();
      JcaCiphers.wipe(cipher, "AES", /* parameters= */ null);
    }
  }

  /** The cipher found the input wrong. */
  private static final class Unfit extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
