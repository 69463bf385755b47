// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import java.util.concurrent.CompletionException;

/** Finds the exception that made a future fail. */
public final class CompletionExceptions {
  private static final int MAX_DEPTH = 8;

  private CompletionExceptions() {}

  /** Strips the {@link CompletionException} wrappers. One without a cause is returned as is. */
  public static Throwable unwrap(Throwable thrown) {
    Throwable cause = thrown;
    for (int i = 0; i < MAX_DEPTH && cause instanceof CompletionException; i++) {
      Throwable next = cause.getCause();
      if (next == null) {
        break;
      }
      cause = next;
    }
    return cause;
  }
}
