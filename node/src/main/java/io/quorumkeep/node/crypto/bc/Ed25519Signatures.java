// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import java.util.Arrays;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** Ed25519 (RFC 8032), over messages. Nothing in it is random. */
public final class Ed25519Signatures {
  private Ed25519Signatures() {}

  /** Signs a message. The public key is taken from the material: to compute it costs as much. */
  public static byte[] sign(byte[] pkcs8, EntropySource unused, byte[] message) {
    byte[] secret =
        ((Ed25519PrivateKeyParameters) KeyPairFormats.ED25519.readPrivate(pkcs8)).getEncoded();
    byte[] open = KeyPairFormats.ED25519.rawPublicOf(pkcs8);
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    Ed25519.sign(secret, 0, open, 0, message, 0, message.length, signature, 0);
    Arrays.fill(secret, (byte) 0);
    return signature;
  }

  /** Whether {@code signature} is one of this message. */
  public static boolean verify(byte[] publicKeyDer, byte[] message, byte[] signature) {
    if (signature.length != Ed25519.SIGNATURE_SIZE) {
      return false;
    }
    try {
      return ((Ed25519PublicKeyParameters) KeyPairFormats.ED25519.readPublic(publicKeyDer))
          .verify(
              Ed25519.Algorithm.Ed25519,
              /* ctx= */ null,
              message,
              /* msgOff= */ 0,
              message.length,
              signature,
              /* sigOff= */ 0);
    } catch (InvalidCryptoInputException e) {
      return false;
    }
  }
}
