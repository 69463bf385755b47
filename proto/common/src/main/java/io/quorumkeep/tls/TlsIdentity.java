// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * Who a process is in TLS, and whose certificates it accepts.
 *
 * @param chain the own certificate first
 */
public record TlsIdentity(
    List<X509Certificate> chain, PrivateKey privateKey, List<X509Certificate> authorities) {
  private static final int CHALLENGE_BYTES = 32;

  public TlsIdentity {
    chain = List.copyOf(chain);
    authorities = List.copyOf(authorities);
  }

  /** The certificate that others see. */
  public X509Certificate certificate() {
    return chain.get(0);
  }

  /** When the first certificate of the chain ends. */
  public Instant end() {
    return firstEnd(chain);
  }

  /** When the first of these certificates ends. */
  public static Instant firstEnd(List<X509Certificate> certificates) {
    return certificates.stream()
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Instant::compareTo)
        .orElseThrow(() -> new IllegalArgumentException("there is no certificate"));
  }

  /** Whether the private key is that of the certificate. */
  boolean belongsTogether() {
    String algorithm =
        switch (privateKey.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> privateKey.getAlgorithm();
        };
    byte[] challenge = new byte[CHALLENGE_BYTES];
    new SecureRandom().nextBytes(challenge);
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(privateKey);
      signature.update(challenge);
      byte[] signed = signature.sign();
      signature.initVerify(certificate().getPublicKey());
      signature.update(challenge);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Says whose it is, and nothing of the private key. */
  @Override
  public String toString() {
    return certificate().getSubjectX500Principal() + ", valid until " + end();
  }
}
