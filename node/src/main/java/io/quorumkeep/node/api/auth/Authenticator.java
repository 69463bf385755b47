// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.auth;

import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Authenticates callers that have no client certificate. No method blocks. For every proof that is
 * wrong, old or malformed, the future fails with {@link AuthenticationException}. That gives no
 * hint about a forgery. Each {@code caller}, an address, may have only so many checks waiting at
 * one time.
 */
public interface Authenticator {
  /** The holder of a credential, who shows its secret. */
  CompletableFuture<CallerIdentity> ofSecret(String id, byte[] secret, String caller);

  /**
   * The holder of a credential, who signed with its secret.
   *
   * @param isMadeWith is lent each secret that the credential has now
   */
  CompletableFuture<CallerIdentity> ofSignature(
      String id, Predicate<byte[]> isMadeWith, String caller);

  /** The holder of a token of this cluster. */
  CompletableFuture<CallerIdentity> ofToken(String token, String caller);

  /**
   * The holder of a token of a configured issuer.
   *
   * @param caller who sent it. Each caller may have only so many tokens checked at one time
   */
  CompletableFuture<CallerIdentity> ofJwt(String jwt, String caller);
}
