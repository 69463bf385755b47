// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import java.util.function.Supplier;
import org.bouncycastle.crypto.RawAgreement;
import org.bouncycastle.crypto.agreement.BasicRawAgreement;
import org.bouncycastle.crypto.agreement.ECDHBasicAgreement;
import org.bouncycastle.crypto.agreement.X25519Agreement;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;

/** Diffie and Hellman's agreement on elliptic curves (NIST SP 800-56A, RFC 7748). */
public final class DiffieHellman {
  private final KeyPairFormat format;
  private final Supplier<RawAgreement> agreement;

  private DiffieHellman(KeyPairFormat format, Supplier<RawAgreement> agreement) {
    this.format = format;
    this.agreement = agreement;
  }

  /** On one of the curves of NIST: the x coordinate of the common point, in full length. */
  public static DiffieHellman ecdh(KeyPairFormat format) {
    return new DiffieHellman(format, () -> new BasicRawAgreement(new ECDHBasicAgreement()));
  }

  /** On Curve25519. */
  public static DiffieHellman x25519() {
    return new DiffieHellman(KeyPairFormats.X25519, X25519Agreement::new);
  }

  /**
   * The common secret.
   *
   * @throws InvalidCryptoInputException if the public key is malformed, of another kind, or one
   *     with which everybody comes to the same secret
   */
  public SecretBytes agree(byte[] pkcs8, byte[] peerPublicKeyDer) {
    AsymmetricKeyParameter peer = format.readPublic(peerPublicKeyDer);
    RawAgreement both = agreement.get();
    both.init(format.readPrivate(pkcs8));
    byte[] secret = new byte[both.getAgreementSize()];
    return UntrustedInputGuard.read(() -> {
      both.calculateAgreement(peer, secret, 0);
      return SecretBytes.takeOwnership(secret);
    });
  }
}
