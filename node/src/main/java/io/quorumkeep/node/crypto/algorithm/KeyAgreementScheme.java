// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;

/**
 * Key agreement: computes the shared secret of two key owners. Derive keys from it; it is none
 * itself.
 */
public interface KeyAgreementScheme extends Scheme {
  /**
   * The secret shared with the owner of a public key.
   *
   * @param peerPublicKeyDer a SubjectPublicKeyInfo
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if this is no public key of the
   *     same kind, or one with which everybody would come to the same secret
   */
  SecretBytes agree(SecretBytes key, byte[] peerPublicKeyDer);
}
