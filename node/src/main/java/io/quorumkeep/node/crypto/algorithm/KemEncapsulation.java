// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.bc.Kem;

/** Post-quantum key encapsulation. */
record KemEncapsulation(SchemeId id, Kem kem) implements KemScheme {
  @Override
  public EncapsulatedSecret encapsulate(byte[] publicKeyDer, EntropySource entropy) {
    return kem.encapsulate(publicKeyDer, entropy, EncapsulatedSecret::new);
  }

  @Override
  public SecretBytes decapsulate(SecretBytes key, byte[] ciphertext) {
    return key.lend(pkcs8 -> kem.decapsulate(pkcs8, ciphertext));
  }
}
