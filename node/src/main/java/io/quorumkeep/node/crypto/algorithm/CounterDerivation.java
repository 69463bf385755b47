// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CounterKdf;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;

/**
 * The key derivation function of NIST SP 800-108 in counter mode with HMAC-SHA256. The info is the
 * whole fixed input that follows the 32-bit counter. There is no salt.
 */
record CounterDerivation(SchemeId id) implements KeyDerivationScheme {
  private static final int MAX_BYTES = 255 * 32;

  @Override
  public SecretBytes derive(SecretBytes key, byte[] salt, byte[] info, int length) {
    if (length < 1 || length > MAX_BYTES || salt.length > 0) {
      throw new InvalidCryptoInputException();
    }
    return SecretBytes.takeOwnership(key.lend(bytes -> CounterKdf.expand(bytes, info, length)));
  }
}
