// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.bc.Hpke;

/** Hybrid public key encryption (RFC 9180): each body has a key of its own, so needs no nonce. */
record HpkeEncryption(SchemeId id, Hpke hpke) implements PublicKeyEncryption {
  @Override
  public byte[] encrypt(
      SecretBytes key,
      byte[] nonce,
      EntropySource entropy,
      byte[] associatedData,
      byte[] plaintext) {
    return encryptFor(key.lend(hpke::publicKey), entropy, associatedData, plaintext);
  }

  @Override
  public byte[] encryptFor(
      byte[] publicKeyDer, EntropySource entropy, byte[] associatedData, byte[] plaintext) {
    return hpke.seal(publicKeyDer, entropy, associatedData, plaintext);
  }

  @Override
  public byte[] decrypt(SecretBytes key, byte[] associatedData, byte[] body) {
    return key.lend(pkcs8 -> hpke.open(pkcs8, associatedData, body));
  }
}
