// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.UnwrapException;
import java.util.Arrays;

/**
 * Encryption by a cipher with associated data. The body is nonce ‖ ciphertext ‖ tag.
 *
 * <p>A nonce of the cipher may be longer than the one that callers give. Random bytes then stand
 * before that one.
 *
 * @param nonceBytes the length of the cipher's nonce
 */
record AeadEncryption(
    SchemeId id, int nonceBytes, boolean deterministic, Sealer sealer, Opener opener)
    implements EncryptionScheme {

  /** Returns ciphertext ‖ tag. */
  @FunctionalInterface
  interface Sealer {
    byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plaintext);
  }

  /**
   * Opens ciphertext ‖ tag from an offset on; throws {@link UnwrapException} if it is not right.
   */
  @FunctionalInterface
  interface Opener {
    byte[] open(byte[] key, byte[] nonce, byte[] associatedData, byte[] sealed, int offset);
  }

  @Override
  public byte[] encrypt(
      SecretBytes key,
      byte[] nonce,
      EntropySource entropy,
      byte[] associatedData,
      byte[] plaintext) {
    if (nonce.length != NONCE_BYTES) {
      throw new IllegalArgumentException("a nonce of " + nonce.length + " bytes");
    }
    byte[] whole = nonce;
    if (nonceBytes > NONCE_BYTES) {
      whole = Arrays.copyOf(entropy.bytes(nonceBytes - NONCE_BYTES), nonceBytes);
      System.arraycopy(nonce, 0, whole, nonceBytes - NONCE_BYTES, NONCE_BYTES);
    }
    return seal(key, whole, associatedData, plaintext);
  }

  /** Encrypts a message that this thread may have just encrypted with the same key and nonce. */
  byte[] encryptAgain(SecretBytes key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
    // SunJCE refuses the key and nonce of its last encryption, so another one comes in between.
    byte[] other = nonce.clone();
    other[nonceBytes - 1] ^= 1;
    var unused = sealer.seal(new byte[key.length()], other, new byte[0], new byte[0]);
    return seal(key, nonce, associatedData, plaintext);
  }

  private byte[] seal(SecretBytes key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
    byte[] sealed = key.lend(bytes -> sealer.seal(bytes, nonce, associatedData, plaintext));
    byte[] body = Arrays.copyOf(nonce, nonceBytes + sealed.length);
    System.arraycopy(sealed, 0, body, nonceBytes, sealed.length);
    return body;
  }

  @Override
  public byte[] decrypt(SecretBytes key, byte[] associatedData, byte[] body) {
    if (body.length < nonceBytes) {
      throw new InvalidCryptoInputException();
    }
    byte[] nonce = Arrays.copyOf(body, nonceBytes);
    try {
      return key.lend(bytes -> opener.open(bytes, nonce, associatedData, body, nonceBytes));
    } catch (UnwrapException e) {
      throw new InvalidCryptoInputException();
    }
  }
}
