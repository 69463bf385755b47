// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.material;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Counts the responses that are being made with open material, so that a seal can wait for the last
 * of them. Safe from any thread.
 */
final class InFlightResponses {
  private int open;
  private @Nullable CompletableFuture<Void> none;

  synchronized void begin() {
    open++;
  }

  synchronized void end() {
    open--;
    if (open == 0 && none != null) {
      none.complete(null);
      none = null;
    }
  }

  /** Done as soon as there is none. */
  synchronized CompletableFuture<Void> none() {
    if (open == 0) {
      return CompletableFuture.completedFuture(null);
    }
    if (none == null) {
      none = new CompletableFuture<>();
    }
    return none;
  }
}
