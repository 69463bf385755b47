// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.credential;

import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.trust.Retirements;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The credentials and tokens at one log position. */
public interface LoginLookup {
  /** Why a request is refused whose login does not hold. */
  Rejection ENDED =
      new Rejection(
          RejectionReason.LOGIN_ENDED,
          "the certificate, credential or token was revoked, or has expired");

  @Nullable Credential credential(String id);

  @Nullable LoginToken token(String id);

  /** Whether a request comes with a login that no longer holds. */
  default boolean hasEnded(Origin origin, Retirements retired, Instant now) {
    Login login = origin.login();
    return retired.revokes(origin)
        || (login != null && !(login.isCertificate() && login.end() == null) && !holds(login, now));
  }

  /** Whether a login that was proved holds at a log time. */
  default boolean holds(Login login, Instant now) {
    return now.isBefore(end(login));
  }

  /** When a login ends: with its source, its token, or an ancestor of that token. */
  default Instant end(Login login) {
    Instant end = endOfSource(login);
    String id = login.token();
    while (!id.isEmpty()) {
      LoginToken token = token(id);
      if (token == null) {
        return Instant.EPOCH;
      }
      end = token.expiresAt().isBefore(end) ? token.expiresAt() : end;
      id = token.parent();
    }
    return end;
  }

  /** When the certificate, JWT or secret ends that a login goes back to. */
  default Instant endOfSource(Login login) {
    if (!login.isOfCredential()) {
      return Objects.requireNonNullElse(login.end(), Instant.EPOCH);
    }
    Credential credential = credential(login.credentialId());
    return credential == null ? Instant.EPOCH : credential.endOf(login.issuedIn());
  }
}
