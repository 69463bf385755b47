// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;

/** A cipher as of a CPU that miscalculates: one bit of what it encrypts is wrong. */
public record FaultyCipher(EncryptionScheme right) implements EncryptionScheme {
  @Override
  public SchemeId id() {
    return right.id();
  }

  @Override
  public byte[] encrypt(
      SecretBytes key,
      byte[] nonce,
      EntropySource entropy,
      byte[] associatedData,
      byte[] plaintext) {
    byte[] body = right.encrypt(key, nonce, entropy, associatedData, plaintext);
    body[body.length - 1] ^= 1;
    return body;
  }

  @Override
  public byte[] decrypt(SecretBytes key, byte[] associatedData, byte[] body) {
    return right.decrypt(key, associatedData, body);
  }
}
