// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.credential;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A request about a token, not yet evaluated. Unless it names one, it means the caller's own. */
public sealed interface TokenCommand {
  /**
   * Issues a token.
   *
   * @param isChild whether it is to be a child of the caller's own
   * @param maxLifetime beyond which no renewal extends it; null for no limit
   */
  record Create(
      String id,
      Duration lifetime,
      boolean isChild,
      @Nullable Duration maxLifetime,
      boolean notRenewable,
      String displayName)
      implements TokenCommand {}

  record Get() implements TokenCommand {}

  record Renew(@Nullable Duration lifetime) implements TokenCommand {}

  /**
   * Ends a token.
   *
   * @param id empty for the caller's own
   */
  record Revoke(String id) implements TokenCommand {}

  /** Ends all tokens that match. */
  record RevokeAll(TokenFilter filter) implements TokenCommand {}
}
