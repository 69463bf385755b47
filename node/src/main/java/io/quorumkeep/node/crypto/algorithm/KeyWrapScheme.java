// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;

/** Encrypts keys with a key. The same key wrapped twice gives the same bytes. */
public interface KeyWrapScheme extends Scheme {
  /**
   * Wraps the material of a key, which stays open and the caller's.
   *
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if this scheme cannot wrap
   *     material of this length
   */
  byte[] wrap(SecretBytes key, SecretBytes target);

  /**
   * Unwraps what {@link #wrap} made.
   *
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException for everything else, without a
   *     reason
   */
  SecretBytes unwrap(SecretBytes key, byte[] wrapped);
}
