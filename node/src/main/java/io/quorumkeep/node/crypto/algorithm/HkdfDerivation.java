// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;

/** HKDF (RFC 5869), extract and expand. */
record HkdfDerivation(SchemeId id, Hkdf hkdf) implements KeyDerivationScheme {
  @Override
  public SecretBytes derive(SecretBytes key, byte[] salt, byte[] info, int length) {
    if (length < 1 || length > hkdf.maxBytes()) {
      throw new InvalidCryptoInputException();
    }
    return SecretBytes.takeOwnership(key.lend(bytes -> hkdf.derive(bytes, salt, info, length)));
  }
}
