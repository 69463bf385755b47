// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.jca;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.SignatureException;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.jcajce.io.OutputStreamFactory;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.DefaultSignatureAlgorithmIdentifierFinder;
import org.bouncycastle.operator.RuntimeOperatorException;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;

/**
 * Asks a CA for a certificate of a key pair whose private key never leaves the cluster. Needs
 * Bouncy Castle.
 */
public final class CertificateRequests {
  private CertificateRequests() {}

  /**
   * Makes a request (PKCS #10) for the current version of a key pair, signed with it.
   *
   * @param subject such as {@code new X500Name("CN=pay.example.org,O=Example")}; may be empty
   * @param names that the certificate shall also hold for, such as {@code new
   *     GeneralName(GeneralName.dNSName, "pay.example.org")}; may be empty
   */
  public static PKCS10CertificationRequest create(
      QuorumkeepClient client, String key, X500Name subject, List<GeneralName> names)
      throws GeneralSecurityException {
    KeyPair pair = RemotePrivateKey.pair(client, key);
    PKCS10CertificationRequestBuilder request =
        new PKCS10CertificationRequestBuilder(
            subject, SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded()));
    try {
      if (!names.isEmpty()) {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(
            Extension.subjectAlternativeName,
            false,
            new GeneralNames(names.toArray(GeneralName[]::new)));
        request.addAttribute(
            PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate());
      }
      return request.build(new Signer((RemotePrivateKey) pair.getPrivate()));
    } catch (IOException e) {
      throw new SignatureException("cannot create the certificate request: " + e.getMessage(), e);
    } catch (RuntimeOperatorException e) {
      throw new SignatureException(e.getMessage(), e);
    }
  }

  /** Signs for Bouncy Castle, whether or not the provider is installed. */
  private static final class Signer implements ContentSigner {
    private final AlgorithmIdentifier algorithm;
    private final Signature signature;

    Signer(RemotePrivateKey key) throws GeneralSecurityException {
      String name = key.scheme().names().get(0);
      algorithm = new DefaultSignatureAlgorithmIdentifierFinder().find(name);
      signature = Signature.getInstance(name, new QuorumkeepProvider());
      signature.initSign(key);
    }

    @Override
    public AlgorithmIdentifier getAlgorithmIdentifier() {
      return algorithm;
    }

    @Override
    public OutputStream getOutputStream() {
      return OutputStreamFactory.createStream(signature);
    }

    @Override
    public byte[] getSignature() {
      try {
        return signature.sign();
      } catch (SignatureException e) {
        if (e.getCause() instanceof QuorumkeepException refusal) {
          throw refusal;
        }
        throw new RuntimeOperatorException(e.getMessage(), e);
      }
    }
  }
}
