// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import java.time.Duration;

/**
 * Limits the streams that canceled calls reset. A node closes a connection after 200 resets in 30
 * seconds, which would fail the calls of all other threads. Timeouts use the rest of that.
 */
final class ResetBudget {
  private static final int RESETS = 40;
  private static final long WINDOW_NANOS = Duration.ofSeconds(30).toNanos();

  private long windowStart = System.nanoTime();
  private int used;

  /** False if the call must be left to end by itself. */
  synchronized boolean take() {
    long now = System.nanoTime();
    if (now - windowStart >= WINDOW_NANOS) {
      windowStart = now;
      used = 0;
    }
    if (used == RESETS) {
      return false;
    }
    used++;
    return true;
  }
}
