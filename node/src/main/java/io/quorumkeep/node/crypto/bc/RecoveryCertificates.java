// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.tls.Pem;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the certificates of recovery recipients, and refuses those that would make escrow copies
 * nobody should rely on.
 */
public final class RecoveryCertificates {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveryCertificates.class);
  private static final int MIN_RSA_BITS = 3072;
  private static final int KEY_ENCIPHERMENT = 2;
  private static final int KEY_AGREEMENT = 4;
  private static final Set<ASN1ObjectIdentifier> CURVES =
      Set.of(
          SECObjectIdentifiers.secp256r1,
          SECObjectIdentifiers.secp384r1,
          SECObjectIdentifiers.secp521r1);

  private RecoveryCertificates() {}

  /**
   * Reads one certificate of each file, in their order.
   *
   * <p>One that has expired is taken too, with a warning. Its date says until when a CA vouched for
   * the owner; the private key opens escrow copies as before. To refuse it would keep a whole
   * cluster from starting on one day, and to leave it out could make escrow copies that nobody
   * opens, or none, without which mirrored keys cannot be deactivated.
   *
   * @param files PEM
   * @param now what the dates of the certificates are compared with
   * @throws PkiException naming the file, if one cannot be read, is there twice, or has another key
   *     than RSA of 3072 bits or more, or EC on P-256, P-384 or P-521
   */
  public static List<X509Certificate> read(List<Path> files, Instant now) {
    List<X509Certificate> certificates = new ArrayList<>();
    for (Path file : files) {
      X509Certificate certificate = read(file);
      checkKey(file, certificate);
      if (certificates.contains(certificate)) {
        throw unfit(file, "is listed twice");
      }
      warnOfDates(file, certificate, now);
      certificates.add(certificate);
    }
    return certificates;
  }

  private static X509Certificate read(Path file) {
    try {
      return Pem.certificates("recovery certificate", file).get(0);
    } catch (IllegalArgumentException e) {
      throw new PkiException(String.valueOf(e.getMessage()), e);
    }
  }

  private static void warnOfDates(Path file, X509Certificate certificate, Instant now) {
    Instant begin = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    if (now.isAfter(end)) {
      LOG.warn(
          "The recovery certificate {} expired at {}. Escrow copies are still encrypted for its"
              + " key, which can still decrypt them. Make sure that someone still has this key,"
              + " and set a valid certificate in archive.recipients on every node.",
          file,
          end);
    } else if (now.isBefore(begin)) {
      LOG.warn(
          "The recovery certificate {} is not valid before {}. Escrow copies are encrypted for"
              + " its key anyway. Check this machine's clock.",
          file,
          begin);
    }
  }

  private static void checkKey(Path file, X509Certificate certificate) {
    PublicKey key = certificate.getPublicKey();
    if (key instanceof RSAPublicKey rsa) {
      if (rsa.getModulus().bitLength() < MIN_RSA_BITS) {
        throw unfit(
            file,
            "has an RSA key of "
                + rsa.getModulus().bitLength()
                + " bits; at least "
                + MIN_RSA_BITS
                + " are needed");
      }
      checkUsage(file, certificate, KEY_ENCIPHERMENT, "keyEncipherment");
      return;
    }
    if (!key.getAlgorithm().equals("EC") || !CURVES.contains(curve(key))) {
      throw unfit(
          file,
          "has an unsupported key; use RSA of 3072 bits or more, or EC on P-256, P-384 or P-521");
    }
    checkUsage(file, certificate, KEY_AGREEMENT, "keyAgreement");
  }

  /** A certificate without the extension may be used for anything (RFC 5280, section 4.2.1.3). */
  private static void checkUsage(Path file, X509Certificate certificate, int bit, String name) {
    boolean[] usages = certificate.getKeyUsage();
    if (usages != null && !usages[bit]) {
      throw unfit(file, "has a key usage without " + name);
    }
  }

  private static Object curve(PublicKey key) {
    return SubjectPublicKeyInfo.getInstance(key.getEncoded()).getAlgorithm().getParameters();
  }

  private static PkiException unfit(Path file, String why) {
    return new PkiException("the recovery certificate " + file + " " + why);
  }
}
