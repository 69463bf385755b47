// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.credential;

import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Resource;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A token that somebody logged in for.
 *
 * @param id a digest of the token, which is stored nowhere
 * @param source what it was got with. It ends when that ends
 * @param lifetime of a renewal that names none
 * @param parent the id of the token that it was got with, and ends with; empty for a login
 * @param maxLifetime beyond which no renewal extends it; null for no limit
 */
public record LoginToken(
    String id,
    Principal principal,
    Login source,
    Duration lifetime,
    Instant createdAt,
    Instant renewedAt,
    Instant expiresAt,
    String parent,
    @Nullable Duration maxLifetime,
    boolean notRenewable,
    String displayName)
    implements Resource {
  /** Tokens in a cluster. */
  public static final int MAX_TOKENS = 20_000;

  /** Those of one principal, so that it cannot evict the tokens of all others. */
  public static final int MAX_TOKENS_OF_ONE = 1_000;

  /** No token lives longer without a renewal. */
  private static final Duration LONGEST = Duration.ofDays(32);

  /**
   * A new token.
   *
   * @param login of the caller; with a token, the new one is its child
   * @param end of that login
   */
  public static LoginToken of(
      TokenCommand.Create asked, Principal principal, Login login, Instant now, Instant end) {
    return new LoginToken(
            asked.id(),
            principal,
            login.byToken(""),
            cut(asked.lifetime()),
            now,
            now,
            now,
            login.token(),
            asked.maxLifetime(),
            asked.notRenewable(),
            asked.displayName())
        .renewed(null, now, end);
  }

  /**
   * The token after a renewal.
   *
   * @param asked for how long; null for its own lifetime
   * @param end of its source and its parent
   */
  public LoginToken renewed(@Nullable Duration asked, Instant now, Instant end) {
    Instant wanted = now.plus(asked == null ? lifetime : cut(asked));
    Instant latest = maxLifetime == null ? end : earlier(end, createdAt.plus(maxLifetime));
    return new LoginToken(
        id,
        principal,
        source,
        lifetime,
        createdAt,
        now,
        earlier(wanted, latest),
        parent,
        maxLifetime,
        notRenewable,
        displayName);
  }

  /** What requests that come with this token carry through the log. */
  public Login login() {
    return source.byToken(id);
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  private static Duration cut(Duration asked) {
    return asked.compareTo(LONGEST) < 0 ? asked : LONGEST;
  }
}
