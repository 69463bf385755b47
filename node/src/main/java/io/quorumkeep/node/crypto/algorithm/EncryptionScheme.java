// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;

/** Encrypts data, and finds every change of the ciphertext when it decrypts. */
public interface EncryptionScheme extends Scheme {
  /** The length of the nonce that callers give, in bytes. */
  int NONCE_BYTES = 12;

  /**
   * Encrypts. The result is the body of a ciphertext: all that {@link #decrypt} needs beside the
   * key and the associated data.
   *
   * @param nonce {@link #NONCE_BYTES} bytes that never come twice with one key. If the scheme is
   *     {@link #deterministic} and equal plaintexts are to give equal bodies, always zeros
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if the plaintext is longer than
   *     {@link #maxPlaintextBytes}
   */
  byte[] encrypt(
      SecretBytes key,
      byte[] nonce,
      EntropySource entropy,
      byte[] associatedData,
      byte[] plaintext);

  /**
   * Decrypts a body that {@link #encrypt} made.
   *
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException for every other body, key and
   *     associated data, without a reason
   */
  byte[] decrypt(SecretBytes key, byte[] associatedData, byte[] body);

  /** Whether a nonce may come again. An observer then sees that two plaintexts are equal. */
  default boolean deterministic() {
    return false;
  }

  /** The longest plaintext for a key of this kind, in bytes. */
  default int maxPlaintextBytes(String keyLabel) {
    return Integer.MAX_VALUE / 2;
  }
}
