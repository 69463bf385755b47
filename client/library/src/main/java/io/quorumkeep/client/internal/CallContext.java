// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * The options that a caller set for subsequent calls.
 *
 * @param retrieveDeadline for the release of material, all attempts together
 * @param adminDeadline for everything else
 * @param requestId the request id to use; empty: a new one for each call
 */
public record CallContext(
    Duration retrieveDeadline, Duration adminDeadline, Optional<UUID> requestId) {
  /** Longer than anybody waits, and short enough to be counted in nanoseconds. */
  private static final Duration LONGEST = Duration.ofDays(36_500);

  /** Two seconds for a release, ten for everything else. */
  public static final CallContext DEFAULT =
      new CallContext(Duration.ofSeconds(2), Duration.ofSeconds(10), Optional.empty());

  public CallContext {
    if (retrieveDeadline.isNegative()
        || retrieveDeadline.isZero()
        || adminDeadline.isNegative()
        || adminDeadline.isZero()) {
      throw new IllegalArgumentException("a deadline must be positive");
    }
    retrieveDeadline = atMost(retrieveDeadline);
    adminDeadline = atMost(adminDeadline);
  }

  private static Duration atMost(Duration deadline) {
    return deadline.compareTo(LONGEST) > 0 ? LONGEST : deadline;
  }

  /** With other deadlines. */
  public CallContext withDeadlines(Duration retrieve, Duration admin) {
    return new CallContext(retrieve, admin, requestId);
  }

  /** With a request id. */
  public CallContext withRequestId(UUID id) {
    return new CallContext(retrieveDeadline, adminDeadline, Optional.of(id));
  }

  String newUseId() {
    return requestId.orElseGet(RequestIdGenerator::nextForUse).toString();
  }

  String newRequestId() {
    return requestId.orElseGet(RequestIdGenerator::next).toString();
  }
}
