// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import java.util.List;
import java.util.UUID;

/**
 * What the hash chain covers of an audit record. All else in its outer form follows from this.
 *
 * @param timeMs log time, in milliseconds since 1970
 * @param node the node that took the request
 * @param principal who asked
 * @param source address and port of the caller
 * @param operation such as {@code RETRIEVE_KEY}
 * @param resource what the request named
 * @param version the version it concerned, or 0
 * @param decision {@link #ALLOWED}, {@link #DENIED} or {@link #REJECTED}
 * @param reason empty if allowed
 */
public record CoveredFields(
    long sequence,
    long timeMs,
    long raftTerm,
    long raftIndex,
    String node,
    String principal,
    String source,
    String operation,
    String resource,
    int version,
    UUID requestId,
    int decision,
    String reason,
    List<Detail> details) {
  /** The request was carried out. */
  public static final int ALLOWED = 1;

  /** The principal lacks the permission. */
  public static final int DENIED = 2;

  /** Permitted, but impossible. */
  public static final int REJECTED = 3;

  public CoveredFields {
    if (decision < ALLOWED || decision > REJECTED) {
      throw new IllegalArgumentException("a decision must be 1, 2 or 3, not " + decision);
    }
    details = List.copyOf(details);
  }

  /** One thing that a request said. */
  public record Detail(String name, String value) {}
}
