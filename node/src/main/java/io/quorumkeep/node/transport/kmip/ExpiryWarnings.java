// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.netty.CallObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of clients whose certificate is about to expire. Appliances do not renew theirs, and a
 * database with an expired one cannot start.
 */
final class ExpiryWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(ExpiryWarnings.class);
  private static final Duration NOTICE = Duration.ofDays(30);

  /** A short-lived certificate is renewed by a program, usually after half or two thirds. */
  private static final int LAST_PART = 4;

  private static final Duration REPEAT = Duration.ofHours(1);
  private static final int MAX_CLIENTS = 1_000;

  private final CallObserver observer;
  private final TimeSource time;

  // Guarded by this object.
  private final Set<Principal> warned = new HashSet<>();
  private long periodBegan;

  ExpiryWarnings(CallObserver observer, TimeSource time) {
    this.observer = observer;
    this.time = time;
  }

  /** When the warnings about a certificate begin. */
  static Instant beginOf(Instant notBefore, Instant notAfter) {
    Duration lastPart = Duration.between(notBefore, notAfter).dividedBy(LAST_PART);
    return notAfter.minus(lastPart.compareTo(NOTICE) < 0 ? lastPart : NOTICE);
  }

  /** Warns once an hour for each client. */
  synchronized void warn(Principal client, Instant expiry) {
    if (warned.isEmpty() || time.nanos() - periodBegan >= REPEAT.toNanos()) {
      warned.clear();
      periodBegan = time.nanos();
    }
    if (warned.size() < MAX_CLIENTS && warned.add(client)) {
      LOG.warn(
          "the certificate of the KMIP client {} expires at {}; renew it with quorumkeep kmip"
              + " enroll",
          client,
          expiry);
      observer.kmipCertificateExpiring();
    }
  }
}
