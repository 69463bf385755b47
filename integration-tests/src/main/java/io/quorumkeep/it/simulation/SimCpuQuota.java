// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import java.time.Duration;

/** A node's CPU limit. While it is exceeded, threads run for a quarter of each period. */
final class SimCpuQuota {
  private static final long PERIOD_NANOS = Duration.ofMillis(100).toNanos();
  private static final long QUOTA_NANOS = PERIOD_NANOS / 4;

  private long fromNanos;
  private long untilNanos;

  void throttle(long nowNanos, int periods) {
    fromNanos = nowNanos;
    untilNanos = nowNanos + periods * PERIOD_NANOS;
  }

  /** Counts from the start of the last shortage. */
  long throttledPeriods(long nowNanos) {
    return (Math.min(nowNanos, untilNanos) - fromNanos) / PERIOD_NANOS;
  }

  /** When a task runs that is due at this time. */
  long runsAt(long dueNanos) {
    long phase = (dueNanos - fromNanos) % PERIOD_NANOS;
    return dueNanos >= untilNanos || phase < QUOTA_NANOS
        ? dueNanos
        : dueNanos - phase + PERIOD_NANOS;
  }
}
