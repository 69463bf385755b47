// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;

/** A key encapsulation mechanism: makes a secret that only the owner of a key can learn. */
public interface KemScheme extends Scheme {
  /**
   * Makes a secret for the owner of a public key.
   *
   * @param publicKeyDer a SubjectPublicKeyInfo
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if this is no public key for this
   *     scheme
   */
  EncapsulatedSecret encapsulate(byte[] publicKeyDer, EntropySource entropy);

  /**
   * Opens the ciphertext of {@link #encapsulate}. A changed ciphertext of the right length gives
   * another secret and no error: that is how these mechanisms are made.
   *
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if the ciphertext cannot be one
   */
  SecretBytes decapsulate(SecretBytes key, byte[] ciphertext);
}
