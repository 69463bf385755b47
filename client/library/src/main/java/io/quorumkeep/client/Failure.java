// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All that is known about a failure.
 *
 * @param reason the cause, for programs: one of the names in docs/reference/errors.md, or the name
 *     of the code if no node answered
 * @param description the cause, for people; the words may change
 * @param metadata the variables of the description, by name
 * @param requestId the id of the request in the audit trail; empty if the request has none
 * @param retryable whether the same request may succeed later
 * @param retryAfter how long the node asked the client to wait before that
 * @param outcomeUnknown whether the request may have taken effect, or may still do so
 * @param attempts how often the client sent the request
 */
public record Failure(
    ErrorCode code,
    String reason,
    String description,
    Map<String, String> metadata,
    String requestId,
    boolean retryable,
    Optional<Duration> retryAfter,
    boolean outcomeUnknown,
    int attempts) {

  public Failure {
    metadata = Collections.unmodifiableMap(new TreeMap<>(metadata));
  }

  /** A failure of which no more is known. */
  public static Failure of(ErrorCode code, String description, String requestId) {
    return new Failure(
        code, code.name(), description, Map.of(), requestId, false, Optional.empty(), false, 1);
  }

  /** The same, for a request that was sent {@code attempts} times. */
  public Failure of(String ownRequestId, int ownAttempts, boolean ownOutcomeUnknown) {
    return new Failure(
        code,
        reason,
        description,
        metadata,
        ownRequestId,
        retryable,
        retryAfter,
        ownOutcomeUnknown,
        ownAttempts);
  }

  /** The same, with another description. */
  public Failure explained(String words) {
    return new Failure(
        code, reason, words, metadata, requestId, retryable, retryAfter, outcomeUnknown, attempts);
  }
}
