// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;

/** Encryption for which a public key is enough, so that others can encrypt for a key. */
public interface PublicKeyEncryption extends EncryptionScheme {
  /**
   * Encrypts for the owner of a public key. The result is what {@link #decrypt} takes.
   *
   * @param publicKeyDer a SubjectPublicKeyInfo
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if this is no public key for this
   *     scheme, or if the plaintext is too long
   */
  byte[] encryptFor(
      byte[] publicKeyDer, EntropySource entropy, byte[] associatedData, byte[] plaintext);
}
