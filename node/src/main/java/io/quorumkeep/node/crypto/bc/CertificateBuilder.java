// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.bouncycastle.util.IPAddress;

/** Makes keys, certificates and requests for them: EC P-256, signed with ECDSA and SHA-256. */
final class CertificateBuilder {

  static final String RECOVERY = "Quorumkeep recovery";

  private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);
  private static final int SERIAL_BITS = 159;

  private final Clock clock;
  private final SecureRandom random;
  private final Duration caValidity;
  private final Duration leafValidity;

  /**
   * Makes certificates that are valid from now, less five minutes for clocks that disagree.
   *
   * @param caValidity how long a CA is valid
   * @param leafValidity how long a node's or client's certificate is valid
   */
  CertificateBuilder(Clock clock, Duration caValidity, Duration leafValidity) {
    this.clock = clock;
    this.random = new SecureRandom();
    this.caValidity = caValidity;
    this.leafValidity = leafValidity;
  }

  /** A new CA that certifies leaves only and signs itself. */
  CertifiedKey authority(String trustDomain, String commonName) {
    KeyPair keys = newKeys();
    X500Name name = name(trustDomain, commonName);
    try {
      JcaX509v3CertificateBuilder builder = builder(name, name, keys, caValidity);
      JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
      builder.addExtension(
          Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      builder.addExtension(
          Extension.subjectKeyIdentifier,
          false,
          identifiers.createSubjectKeyIdentifier(keys.getPublic()));
      return sign(builder, keys, keys);
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new PkiException("cannot create the CA " + commonName, e);
    }
  }

  /** A recovery recipient of the archive: it certifies nothing and agrees on keys only. */
  CertifiedKey recovery(String trustDomain) {
    KeyPair keys = newKeys();
    X500Name name = name(trustDomain, RECOVERY);
    try {
      JcaX509v3CertificateBuilder builder = builder(name, name, keys, caValidity);
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyAgreement));
      builder.addExtension(
          Extension.subjectKeyIdentifier,
          false,
          new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
      return sign(builder, keys, keys);
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new PkiException("cannot create a recovery certificate", e);
    }
  }

  /** What a certificate, or the request for one, says of its holder. */
  record Profile(X500Name subject, List<GeneralName> names, List<KeyPurposeId> purposes) {
    static Profile ofPeer(NodeIdentity node) {
      List<GeneralName> names = hostNames(node);
      names.add(0, uri(node.spiffeId()));
      return new Profile(
          name(node.trustDomain(), node.name()),
          names,
          List.of(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth));
    }

    static Profile ofServer(NodeIdentity node) {
      return new Profile(
          name(node.trustDomain(), node.name()),
          hostNames(node),
          List.of(KeyPurposeId.id_kp_serverAuth));
    }

    static Profile ofClient(ClientIdentity client) {
      String last = client.path().substring(client.path().lastIndexOf('/') + 1);
      return new Profile(
          name(client.trustDomain(), last.substring(0, Math.min(64, last.length()))),
          List.of(uri(client.spiffeId())),
          List.of(KeyPurposeId.id_kp_clientAuth));
    }

    List<Extension> extensions() throws IOException {
      return List.of(
          Extension.create(Extension.basicConstraints, true, new BasicConstraints(false)),
          Extension.create(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature)),
          Extension.create(
              Extension.extendedKeyUsage,
              false,
              new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new))),
          Extension.create(
              Extension.subjectAlternativeName,
              false,
              new GeneralNames(names.toArray(GeneralName[]::new))));
    }
  }

  /**
   * Writes a PKCS#10 request as {@code stem.csr}. A key that has a certificate is reused, so that
   * the two still match until the request is signed.
   */
  void request(Path stem, Profile profile) {
    boolean isRenewal = Files.exists(PemFiles.certificateFile(stem));
    KeyPair keys = isRenewal ? keysOf(PemFiles.read(stem)) : newKeys();
    try {
      byte[] request =
          new JcaPKCS10CertificationRequestBuilder(profile.subject(), keys.getPublic())
              .addAttribute(
                  PKCSObjectIdentifiers.pkcs_9_at_extensionRequest,
                  new Extensions(profile.extensions().toArray(Extension[]::new)))
              .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
              .getEncoded();
      if (!isRenewal) {
        PemFiles.writeKey(stem, keys.getPrivate());
      }
      PemFiles.writeRequest(stem, request);
    } catch (IOException | OperatorCreationException e) {
      throw new PkiException("cannot create a certificate request for " + profile.subject(), e);
    }
  }

  CertifiedKey leaf(CertifiedKey authority, Profile profile) {
    X500Name subject = profile.subject();
    KeyPair keys = newKeys();
    X509Certificate issuer = authority.certificate();
    try {
      X500Name issuerName = new JcaX509CertificateHolder(issuer).getSubject();
      JcaX509v3CertificateBuilder builder = builder(issuerName, subject, keys, leafValidity);
      JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
      for (Extension extension : profile.extensions()) {
        builder.addExtension(extension);
      }
      builder.addExtension(
          Extension.subjectKeyIdentifier,
          false,
          identifiers.createSubjectKeyIdentifier(keys.getPublic()));
      builder.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          identifiers.createAuthorityKeyIdentifier(issuer.getPublicKey()));
      return sign(builder, new KeyPair(issuer.getPublicKey(), authority.privateKey()), keys);
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new PkiException("cannot create a certificate for " + subject, e);
    }
  }

  private JcaX509v3CertificateBuilder builder(
      X500Name issuer, X500Name subject, KeyPair keys, Duration validity) {
    Instant now = clock.instant();
    BigInteger serial = new BigInteger(SERIAL_BITS, random).max(BigInteger.ONE);
    return new JcaX509v3CertificateBuilder(
        issuer,
        serial,
        Date.from(now.minus(CLOCK_SKEW)),
        Date.from(now.plus(validity)),
        subject,
        keys.getPublic());
  }

  private static CertifiedKey sign(
      JcaX509v3CertificateBuilder builder, KeyPair issuer, KeyPair subject)
      throws GeneralSecurityException, OperatorCreationException {
    X509Certificate certificate =
        new JcaX509CertificateConverter()
            .getCertificate(
                builder.build(
                    new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.getPrivate())));
    certificate.verify(issuer.getPublic());
    return new CertifiedKey(certificate, subject.getPrivate());
  }

  private static KeyPair keysOf(CertifiedKey certified) {
    return new KeyPair(certified.certificate().getPublicKey(), certified.privateKey());
  }

  private KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), random);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new PkiException("this JDK has no EC keys on P-256", e);
    }
  }

  private static List<GeneralName> hostNames(NodeIdentity node) {
    List<GeneralName> names = new ArrayList<>();
    names.add(new GeneralName(GeneralName.dNSName, "localhost"));
    names.add(new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
    for (String host : node.hosts()) {
      GeneralName name =
          new GeneralName(
              IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
      if (!names.contains(name)) {
        names.add(name);
      }
    }
    return names;
  }

  private static GeneralName uri(String uri) {
    return new GeneralName(GeneralName.uniformResourceIdentifier, uri);
  }

  private static X500Name name(String organisation, String commonName) {
    return new X500NameBuilder(BCStyle.INSTANCE)
        .addRDN(BCStyle.O, organisation)
        .addRDN(BCStyle.CN, commonName)
        .build();
  }
}
