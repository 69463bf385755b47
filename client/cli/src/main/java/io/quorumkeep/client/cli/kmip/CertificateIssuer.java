// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.kmip;

import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.text.PemBlock;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The client CA, which signs the certificates of KMIP clients. */
final class CertificateIssuer {
  /** The clocks of appliances are often wrong. */
  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  private static final int SERIAL_BITS = 158;

  private final TlsIdentity ca;

  CertificateIssuer(Path certificate, Path privateKey) {
    try {
      ca = new TlsFiles(certificate, privateKey, certificate).read();
    } catch (IllegalArgumentException e) {
      throw new UsageException("the client CA cannot sign: " + e.getMessage(), e);
    }
    if (ca.certificate().getBasicConstraints() < 0) {
      throw new UsageException(certificate + " is not the certificate of a CA");
    }
  }

  /** No certificate of this CA is accepted after that. */
  Instant end() {
    return ca.end();
  }

  /** A certificate for one SPIFFE ID, followed by the intermediate CAs, in PEM. */
  String issue(ClientKey client, String spiffeId, Instant now, Instant end)
      throws GeneralSecurityException, IOException, OperatorCreationException {
    JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
                ca.certificate(),
                new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE),
                Date.from(now.minus(CLOCK_SKEW)),
                Date.from(end),
                client.subject(),
                client.publicKey())
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
            .addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth))
            .addExtension(
                Extension.subjectAlternativeName,
                client.subject().getRDNs().length == 0,
                new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, spiffeId)))
            .addExtension(
                Extension.subjectKeyIdentifier,
                false,
                identifiers.createSubjectKeyIdentifier(client.publicKey()))
            .addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new AuthorityKeyIdentifier(
                    identifiers
                        .createAuthorityKeyIdentifier(ca.certificate())
                        .getKeyIdentifierOctets()));
    byte[] signed =
        builder.build(new JcaContentSignerBuilder(algorithm()).build(ca.privateKey())).getEncoded();
    return PemBlock.encode("CERTIFICATE", signed)
        + pemOf(
            ca.chain().stream()
                .filter(
                    each -> !each.getSubjectX500Principal().equals(each.getIssuerX500Principal()))
                .toList());
  }

  private String algorithm() {
    return switch (ca.privateKey().getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      default -> ca.privateKey() instanceof EdECKey key ? key.getParams().getName() : "unknown";
    };
  }

  static String pemOf(List<X509Certificate> certificates) throws CertificateEncodingException {
    StringBuilder pem = new StringBuilder();
    for (X509Certificate certificate : certificates) {
      pem.append(PemBlock.encode("CERTIFICATE", certificate.getEncoded()));
    }
    return pem.toString();
  }
}
