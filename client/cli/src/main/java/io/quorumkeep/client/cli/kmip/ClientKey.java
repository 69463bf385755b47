// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.kmip;

import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.text.PemBlock;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.DSAKey;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.jspecify.annotations.Nullable;

/**
 * The key that a client's certificate is for.
 *
 * @param privateKey null if the client keeps it, and sent a certificate request
 */
record ClientKey(X500Name subject, PublicKey publicKey, @Nullable PrivateKey privateKey) {
  private static final int MIN_RSA_BITS = 2048;
  private static final int NEW_RSA_BITS = 3072;
  private static final int MIN_EC_BITS = 256;

  static ClientKey generate(String name, boolean isRsa) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(isRsa ? "RSA" : "EC");
    generator.initialize(isRsa ? NEW_RSA_BITS : MIN_EC_BITS);
    KeyPair pair = generator.generateKeyPair();
    return new ClientKey(
        new X500NameBuilder().addRDN(BCStyle.CN, name).build(),
        pair.getPublic(),
        pair.getPrivate());
  }

  /** Reads a PKCS #10 request in PEM or DER, and checks that its sender has the private key. */
  static ClientKey ofRequest(String file, byte[] content) {
    try {
      JcaPKCS10CertificationRequest request = new JcaPKCS10CertificationRequest(derIn(content));
      PublicKey key = request.getPublicKey();
      if (!request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
        throw new UsageException("the signature of the certificate request " + file + " is wrong");
      }
      if ((key instanceof RSAKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS)
          || (key instanceof ECKey ec && ec.getParams().getOrder().bitLength() < MIN_EC_BITS)
          || key instanceof DSAKey) {
        throw new UsageException(
            "the key in " + file + " is too weak; use RSA of 2048 bits or more, or EC on P-256");
      }
      return new ClientKey(request.getSubject(), key, null);
    } catch (IOException
        | IllegalArgumentException
        | GeneralSecurityException
        | OperatorCreationException
        | PKCSException e) {
      throw new UsageException(
          "the file " + file + " is not a certificate request (PKCS #10): " + e.getMessage(), e);
    }
  }

  private static byte[] derIn(byte[] content) {
    if (content.length == 0) {
      throw new IllegalArgumentException("it is empty");
    }
    List<PemBlock> blocks = PemBlock.in(content);
    List<PemBlock> requests =
        blocks.stream().filter(block -> block.type().endsWith("CERTIFICATE REQUEST")).toList();
    if (!blocks.isEmpty() && requests.size() != 1) {
      throw new IllegalArgumentException("it contains " + blocks);
    }
    return blocks.isEmpty() ? content : requests.get(0).content();
  }

  @Override
  public String toString() {
    return subject.toString();
  }
}
