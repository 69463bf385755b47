// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.domain.CertificateKeys;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.production.ProductionCheck;
import io.quorumkeep.node.domain.trust.Retirements;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * What a node knows of its callers' certificates outside of the log: which have ended, and which
 * will soon. Thread-safe.
 */
public final class CallerCertificates {
  private static final int MAX_EXPIRING = 1_000;
  private static final Duration REMEMBERED = Duration.ofDays(2);
  private static final Duration RECONNECT_MARGIN = Duration.ofSeconds(3);

  /** Instances of one service renew their certificates at different times. */
  private static final Duration REPLACED_AFTER = Duration.ofMinutes(1);

  private final Supplier<Retirements> retired;
  private final Supplier<Instant> time;
  private final Map<String, Seen> expiring = new ConcurrentHashMap<>();

  private record Seen(Instant end, Instant at) {}

  /** {@code time} is the clock of TLS, even on a test node whose own is advanced. */
  public CallerCertificates(Supplier<Retirements> retired, Supplier<Instant> time) {
    this.retired = retired;
    this.time = time;
  }

  /** As of the last entry applied, for the few requests that do not pass through the log. */
  public boolean isRevoked(Origin caller) {
    return retired.get().revokes(caller);
  }

  /** Shortly before the end, so that a caller who has renewed its files loses no call. */
  public boolean shouldReconnect(Origin caller) {
    Login login = caller.login();
    Instant end = login == null ? null : login.end();
    return isRevoked(caller) || (end != null && time.get().plus(RECONNECT_MARGIN).isAfter(end));
  }

  /** Notes a request, and tells whether the certificate of its connection has expired. */
  public boolean hasExpired(Origin caller) {
    Login login = caller.login();
    CertificateKeys keys = login == null ? null : login.certificate();
    if (login == null || keys == null || !login.isCertificate()) {
      return false;
    }
    Instant end = Objects.requireNonNull(login.end());
    Instant now = time.get();
    String principal = caller.principal().uri();
    if (ProductionCheck.isRenewalOverdue(keys.issuedAt(), end, now)) {
      if ((expiring.size() < MAX_EXPIRING || expiring.containsKey(principal))
          && !isRevoked(caller)) {
        expiring.put(principal, new Seen(end, now));
      }
    } else if (!expiring.isEmpty()) {
      expiring.computeIfPresent(
          principal, (who, seen) -> now.isAfter(seen.at().plus(REPLACED_AFTER)) ? null : seen);
    }
    return now.isAfter(end);
  }

  /** The ends of the certificates that recent callers should have renewed, by principal. */
  public SortedMap<String, Instant> expiring() {
    expiring.values().removeIf(seen -> time.get().isAfter(seen.at().plus(REMEMBERED)));
    SortedMap<String, Instant> ends = new TreeMap<>();
    expiring.forEach((principal, seen) -> ends.put(principal, seen.end()));
    return ends;
  }
}
