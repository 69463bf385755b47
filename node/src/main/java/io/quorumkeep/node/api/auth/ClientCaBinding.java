// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.auth;

import io.quorumkeep.node.domain.Login;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Ties tokens to the CAs that a plane trusts at the moment. */
public record ClientCaBinding(Supplier<List<X509Certificate>> trusted) {
  /** No CA has this fingerprint. */
  private static final String UNKNOWN = "unknown";

  /** The fingerprint of the CA at which a verified chain ends. Extra certificates do not count. */
  String signerOf(List<X509Certificate> chain) {
    List<X509Certificate> cas = trusted.get();
    X509Certificate current = chain.get(0);
    for (int i = 0; current != null && i < chain.size(); i++) {
      X509Certificate ca = cas.contains(current) ? current : issuerOf(current, cas);
      if (ca != null) {
        return fingerprint(ca);
      }
      current = issuerOf(current, chain);
    }
    return UNKNOWN;
  }

  /**
   * Returns the holder of a token.
   *
   * @throws AuthenticationException if it was got with a certificate whose CA is no longer trusted
   */
  public CallerIdentity confirm(CallerIdentity holder) {
    Login login = holder.login();
    if (login != null
        && login.credential().isEmpty()
        && !login.signer().isEmpty()
        && trusted.get().stream().noneMatch(ca -> fingerprint(ca).equals(login.signer()))) {
      throw AuthenticationException.proved(
          "token " + login.token() + " of " + holder.principal(),
          "this token was obtained with a certificate whose CA is no longer trusted; log in"
              + " again");
    }
    return holder;
  }

  private static @Nullable X509Certificate issuerOf(
      X509Certificate child, List<X509Certificate> candidates) {
    return candidates.stream().filter(each -> hasSigned(each, child)).findFirst().orElse(null);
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

  private static String fingerprint(X509Certificate ca) {
    return Fingerprint.of(ca.getPublicKey().getEncoded());
  }
}
