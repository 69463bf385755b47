// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.bc.DiffieHellman;

/** Agreement on elliptic curves. */
record DiffieHellmanAgreement(SchemeId id, DiffieHellman agreement) implements KeyAgreementScheme {
  @Override
  public SecretBytes agree(SecretBytes key, byte[] peerPublicKeyDer) {
    return key.lend(pkcs8 -> agreement.agree(pkcs8, peerPublicKeyDer));
  }
}
