// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft;

import org.jspecify.annotations.Nullable;

/**
 * This replica's data must not be served, and a restart would not change that. It is thrown during
 * startup, and passed to the {@link HaltPolicy} afterward.
 */
public final class ReplicaFaultException extends RuntimeException {
  /** What is wrong with the data. */
  public enum Kind {
    /** A file is corrupt, truncated or missing. */
    DAMAGED,
    /** The files are intact, but the state does not follow from the log. */
    DIVERGED,
    /** The replica has committed entries that the others lost, so its data must be kept. */
    HOLDS_LOST_ENTRIES
  }

  private final Kind kind;

  public ReplicaFaultException(Kind kind, String message) {
    this(kind, message, null);
  }

  public ReplicaFaultException(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /** A fault of the kind {@link Kind#DAMAGED}. The message names the file. */
  public static ReplicaFaultException damaged(String message) {
    return new ReplicaFaultException(Kind.DAMAGED, message);
  }

  /** The same, with what the layer below reported. */
  public static ReplicaFaultException damaged(String message, Throwable cause) {
    return new ReplicaFaultException(Kind.DAMAGED, message, cause);
  }

  /** Returns the first fault in the cause chain of {@code failure}, or null if there is none. */
  public static @Nullable ReplicaFaultException find(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ReplicaFaultException fault) {
        return fault;
      }
    }
    return null;
  }

  public Kind kind() {
    return kind;
  }
}
