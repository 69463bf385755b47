// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.function.Supplier;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.SHA224Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SHA384Digest;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.signers.StandardDSAEncoding;

/**
 * ECDSA over digests (FIPS 186-5), with signatures in DER. The number that must be secret in each
 * signature comes from the key and the digest (RFC 6979), so no weak random number can give the key
 * away.
 */
public final class Ecdsa {
  private final KeyPairFormat format;
  private final Supplier<Digest> digest;

  /** ECDSA on a curve of {@link KeyPairFormats}, with a SHA-2 digest such as {@code SHA-256}. */
  public Ecdsa(KeyPairFormat format, String digest) {
    this.format = format;
    this.digest =
        switch (digest) {
          case "SHA-224" -> SHA224Digest::new;
          case "SHA-256" -> SHA256Digest::new;
          case "SHA-384" -> SHA384Digest::new;
          case "SHA-512" -> SHA512Digest::new;
          default -> throw new IllegalArgumentException("unknown digest " + digest);
        };
  }

  /** Signs a digest. */
  public byte[] sign(byte[] pkcs8, EntropySource unused, byte[] hash) {
    ECPrivateKeyParameters key = (ECPrivateKeyParameters) format.readPrivate(pkcs8);
    ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(digest.get()));
    signer.init(/* forSigning= */ true, key);
    BigInteger[] signature = signer.generateSignature(hash);
    try {
      return StandardDSAEncoding.INSTANCE.encode(
          key.getParameters().getN(), signature[0], signature[1]);
    } catch (IOException e) {
      throw new CryptoException("a signature cannot be written", e);
    }
  }

  /** Whether {@code signature} is one of this digest. */
  public boolean verify(byte[] publicKeyDer, byte[] hash, byte[] signature) {
    try {
      ECPublicKeyParameters key = (ECPublicKeyParameters) format.readPublic(publicKeyDer);
      BigInteger[] numbers =
          UntrustedInputGuard.read(
              () -> StandardDSAEncoding.INSTANCE.decode(key.getParameters().getN(), signature));
      ECDSASigner signer = new ECDSASigner();
      signer.init(/* forSigning= */ false, key);
      return signer.verifySignature(hash, numbers[0], numbers[1]);
    } catch (InvalidCryptoInputException e) {
      return false;
    }
  }
}
