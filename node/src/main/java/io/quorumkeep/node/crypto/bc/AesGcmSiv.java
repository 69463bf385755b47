// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.UnwrapException;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.modes.AEADCipher;
import org.bouncycastle.crypto.modes.GCMSIVBlockCipher;
import org.bouncycastle.crypto.params.AEADParameters;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * AES-GCM-SIV (RFC 8452), which the JDK does not have. A repeated nonce reveals only whether two
 * plaintexts are equal.
 */
public final class AesGcmSiv {
  private static final int TAG_BYTES = 16;

  private AesGcmSiv() {}

  /** Returns ciphertext ‖ tag. */
  public static byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
    try {
      return run(/* sealing= */ true, key, nonce, associatedData, plaintext, 0);
    } catch (InvalidCipherTextException e) {
      throw new CryptoException("AES-GCM-SIV cannot seal", e);
    }
  }

  /**
   * Opens ciphertext ‖ tag, which are the bytes of {@code sealed} from {@code offset} to its end.
   *
   * @throws UnwrapException if the tag is not theirs
   */
  public static byte[] open(
      byte[] key, byte[] nonce, byte[] associatedData, byte[] sealed, int offset) {
    if (sealed.length - offset < TAG_BYTES) {
      throw new UnwrapException();
    }
    try {
      return run(/* sealing= */ false, key, nonce, associatedData, sealed, offset);
    } catch (InvalidCipherTextException e) {
      throw new UnwrapException();
    }
  }

  private static byte[] run(
      boolean sealing, byte[] key, byte[] nonce, byte[] associatedData, byte[] input, int offset)
      throws InvalidCipherTextException {
    try (JcaAesEngine aes = new JcaAesEngine()) {
      AEADCipher aead = new GCMSIVBlockCipher(aes);
      aead.init(
          sealing,
          new AEADParameters(new KeyParameter(key), TAG_BYTES * Byte.SIZE, nonce, associatedData));
      int length = input.length - offset;
      byte[] output = new byte[aead.getOutputSize(length)];
      int written = aead.processBytes(input, offset, length, output, 0);
      written += aead.doFinal(output, written);
      if (written != output.length) {
        throw new CryptoException(
            "AES-GCM-SIV wrote " + written + " of " + output.length + " bytes");
      }
      return output;
    }
  }
}
