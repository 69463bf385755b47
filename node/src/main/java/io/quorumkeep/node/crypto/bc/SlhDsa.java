// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.EntropyRandom;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import org.bouncycastle.crypto.params.ParametersWithRandom;
import org.bouncycastle.crypto.signers.SLHDSASigner;

/** SLH-DSA (FIPS 205), hedged, over messages and with an empty context. Slow to sign. */
public final class SlhDsa {
  private final KeyPairFormat format;

  public SlhDsa(KeyPairFormat format) {
    this.format = format;
  }

  /** Signs a message. */
  public byte[] sign(byte[] pkcs8, EntropySource entropy, byte[] message) {
    SLHDSASigner signer = new SLHDSASigner();
    signer.init(
        /* forSigning= */ true,
        new ParametersWithRandom(format.readPrivate(pkcs8), new EntropyRandom(entropy)));
    return signer.generateSignature(message);
  }

  /** Whether {@code signature} is one of this message. */
  public boolean verify(byte[] publicKeyDer, byte[] message, byte[] signature) {
    try {
      SLHDSASigner signer = new SLHDSASigner();
      signer.init(/* forSigning= */ false, format.readPublic(publicKeyDer));
      return UntrustedInputGuard.read(() -> signer.verifySignature(message, signature));
    } catch (InvalidCryptoInputException e) {
      return false;
    }
  }
}
