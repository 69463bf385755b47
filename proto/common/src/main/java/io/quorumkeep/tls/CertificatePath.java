// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a revocation can name of a verified chain.
 *
 * @param fingerprints of the certificate, and then of all that have signed it, up to a trusted root
 * @param issuedAt its notBefore
 */
public record CertificatePath(List<String> fingerprints, Instant issuedAt) {
  /** Follows every issuer, so that an extra certificate in the chain cannot hide the real one. */
  public static CertificatePath of(List<X509Certificate> chain, List<X509Certificate> cas) {

    List<X509Certificate> path = new ArrayList<>(chain.subList(0, 1));
    for (int i = 0; i < path.size(); i++) {
      X509Certificate child = path.get(i);
      String key = Fingerprint.of(child);
      // A root ends the path, although the root that it replaces may have cross-signed it.
      if (cas.stream().noneMatch(ca -> Fingerprint.of(ca).equals(key) && hasSigned(ca, ca))) {
        path.addAll(
            Stream.concat(cas.stream(), chain.stream())
                .distinct()
                .filter(each -> !path.contains(each) && hasSigned(each, child))
                .toList());
      }
    }
    return new CertificatePath(
        path.stream().map(Fingerprint::of).distinct().toList(),
        chain.get(0).getNotBefore().toInstant());
  }

  private static boolean hasSigned(X509Certificate issuer, X509Certificate child) {
    if (!issuer.getSubjectX500Principal().equals(child.getIssuerX500Principal())) {
      return false;
    }
    try {
      child.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException anotherKey) {
      return false;
    }
  }
}
