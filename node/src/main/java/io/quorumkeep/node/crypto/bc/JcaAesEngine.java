// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.JcaCiphers;
import io.quorumkeep.node.crypto.WipeableSecretKey;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.ShortBufferException;
import org.bouncycastle.crypto.BlockCipher;
import org.bouncycastle.crypto.CipherParameters;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * SunJCE's AES for the modes of Bouncy Castle, whose own AES never overwrites a key schedule. The
 * engines of a thread share one cipher, so only one of them may be open at a time.
 */
final class JcaAesEngine implements BlockCipher, AutoCloseable {
  private static final String AES = "AES";
  private static final int BLOCK_BYTES = 16;

  private final Cipher cipher = JcaCiphers.get("AES/ECB/NoPadding");

  /** Also zeroizes the parameter, which holds a copy of the key. */
  @Override
  public void init(boolean encrypting, CipherParameters parameter) {
    byte[] bytes = ((KeyParameter) parameter).getKey();
    WipeableSecretKey key = new WipeableSecretKey(AES, bytes);
    try {
      cipher.init(encrypting ? Cipher.ENCRYPT_MODE : Cipher.DECRYPT_MODE, key);
    } catch (GeneralSecurityException e) {
      throw new CryptoException("AES refuses a key of " + bytes.length + " bytes", e);
    } finally {
      key.destroy();
      Arrays.fill(bytes, (byte) 0);
    }
  }

  @Override
  public String getAlgorithmName() {
    return AES;
  }

  @Override
  public int getBlockSize() {
    return BLOCK_BYTES;
  }

  @Override
  public int processBlock(byte[] input, int inputOffset, byte[] output, int outputOffset) {
    try {
      return cipher.update(input, inputOffset, BLOCK_BYTES, output, outputOffset);
    } catch (ShortBufferException e) {
      throw new CryptoException("there is no room for a block of AES", e);
    }
  }

  /** No state is carried from one block to the next. */
  @Override
  public void reset() {}

  @Override
  public void close() {
    JcaCiphers.wipe(cipher, AES, /* parameters= */ null);
  }
}
