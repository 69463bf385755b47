// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;

/** Signatures of messages, by algorithms that must see the whole message. */
record MessageSigning(SchemeId id, DigestSigning.Signer signer, DigestSigning.Verifier verifier)
    implements SignatureScheme {
  @Override
  public byte[] sign(SecretBytes key, EntropySource entropy, byte[] message) {
    return key.lend(pkcs8 -> signer.sign(pkcs8, entropy, message));
  }

  @Override
  public boolean verify(byte[] publicKeyDer, byte[] message, byte[] signature) {
    return verifier.verify(publicKeyDer, message, signature);
  }
}
