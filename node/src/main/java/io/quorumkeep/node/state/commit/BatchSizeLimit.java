// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps batches small enough that a caller never waits long for somebody else's. A request costs
 * many times more on a node that has just started or is short of CPU, so the limit follows the time
 * that responses take. Unlike the time in the log, that does not depend on the network.
 *
 * <p>A node that waits for a CPU adds that wait to its time budget: smaller batches would need more
 * entries, and make the shortage worse. The same holds for half of the leader's {@link
 * EntryInterval}.
 */
final class BatchSizeLimit {
  /** How long the responses of one batch should take. Applying it takes a few times as long. */
  static final Duration TARGET = Duration.ofMillis(4);

  /** No minimum size makes them take longer than this, except {@link #THROTTLED_REQUESTS}. */
  static final Duration LONGEST = Duration.ofMillis(20);

  /** Below this size the entry itself costs more than its requests. */
  static final int MIN_REQUESTS = 128;

  /** A full batch call is not split, unless more is waiting. */
  private static final int FULL_CALL = 256;

  private static final double SMOOTHING = 0.25;

  /** Still enough for the turns of the callers without a backlog. */
  static final int THROTTLED_REQUESTS = 32;

  private final int max;
  private final BooleanSupplier throttled;
  private final LongSupplier extraNanos;

  /** A node starts cold. */
  private volatile double nanosPerRequest = (double) LONGEST.toNanos() / THROTTLED_REQUESTS;

  BatchSizeLimit(int max, BooleanSupplier throttled, LongSupplier extraNanos) {
    this.extraNanos = extraNanos;
    this.throttled = throttled;
    this.max = max;
  }

  /**
   * Called by one thread at a time. Small batches say more about their calls than their requests.
   */
  void answered(int requests, long nanos) {
    if (requests >= Math.min(MIN_REQUESTS, ceiling())) {
      double sample = (double) nanos / requests;
      double known = nanosPerRequest;
      nanosPerRequest = known + SMOOTHING * (sample - known);
    }
  }

  /** Only a node with more than a full batch of open requests is throttled. */
  int requests(int open) {
    if (open > max && throttled.getAsBoolean()) {
      return Math.min(max, THROTTLED_REQUESTS);
    }
    return open <= FULL_CALL ? ceiling() : requests();
  }

  int requests() {
    return (int) Math.min(ceiling(), Math.max(MIN_REQUESTS, answeredIn(TARGET)));
  }

  private int ceiling() {
    return (int) Math.min(max, Math.max(THROTTLED_REQUESTS, answeredIn(LONGEST)));
  }

  private double answeredIn(Duration budget) {
    return (budget.toNanos() + extraNanos.getAsLong()) / nanosPerRequest;
  }
}
