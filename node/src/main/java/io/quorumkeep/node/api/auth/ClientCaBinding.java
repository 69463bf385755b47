// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.auth;

import io.quorumkeep.node.domain.Login;
import io.quorumkeep.tls.CertificatePath;
import io.quorumkeep.tls.Fingerprint;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

/** Ties tokens to the CAs that a plane trusts at the moment. */
public record ClientCaBinding(Supplier<List<X509Certificate>> trusted) {
  /** No CA has this fingerprint. */
  private static final String UNKNOWN = "unknown";

  /** The fingerprint of the CA at which a verified chain ends. Extra certificates do not count. */
  String signerOf(CertificatePath path) {
    return path.fingerprints().stream().filter(this::isTrusted).findFirst().orElse(UNKNOWN);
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
        && !isTrusted(login.signer())) {
      throw AuthenticationException.proved(
          "token " + login.token() + " of " + holder.principal(),
          "this token was obtained with a certificate whose CA is no longer trusted; log in"
              + " again");
    }
    return holder;
  }

  public boolean isTrusted(String signer) {
    return trusted.get().stream().map(Fingerprint::of).anyMatch(signer::equals);
  }
}
