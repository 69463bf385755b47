// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;

/** Derives keys from a key. The same input always gives the same bytes. */
public interface KeyDerivationScheme extends Scheme {
  /**
   * Derives {@code length} bytes.
   *
   * @param info what the derived key is for
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if this scheme cannot give that
   *     many bytes, or takes no salt and there is one
   */
  SecretBytes derive(SecretBytes key, byte[] salt, byte[] info, int length);
}
