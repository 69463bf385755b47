// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft;

import org.jspecify.annotations.Nullable;

/** A request to another node failed. */
public final class PeerCallException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Whether the other node can have acted on the request. */
  public enum Outcome {
    /** It never left this node, or the other node refused it unread. */
    NOT_DELIVERED,
    UNKNOWN
  }

  private final Outcome outcome;
  private final boolean unknownMethod;

  public PeerCallException(Outcome outcome, String message) {
    this(outcome, message, null, /* unknownMethod= */ false);
  }

  public PeerCallException(Outcome outcome, String message, Throwable cause) {
    this(outcome, message, cause, /* unknownMethod= */ false);
  }

  private PeerCallException(
      Outcome outcome, String message, @Nullable Throwable cause, boolean unknownMethod) {
    super(message, cause);
    this.outcome = outcome;
    this.unknownMethod = unknownMethod;
  }

  /** The other node responded that it has no such method, as an older build does. */
  public static PeerCallException unknownMethod(String message) {
    return new PeerCallException(Outcome.NOT_DELIVERED, message, null, /* unknownMethod= */ true);
  }

  public boolean isUnknownMethod() {
    return unknownMethod;
  }

  public Outcome outcome() {
    return outcome;
  }
}
