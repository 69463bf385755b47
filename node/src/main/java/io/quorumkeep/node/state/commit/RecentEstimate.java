// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.runtime.time.TimeSource;
import java.time.Duration;

/**
 * A duration that falls back to zero unless it is renewed. Written by one thread, and read by any.
 */
final class RecentEstimate {
  /** An idle node takes no samples, and a silent member sends no reports. */
  static final Duration EXPIRY = Duration.ofSeconds(3);

  private final TimeSource time;
  private volatile Value value = new Value(0, 0);

  private record Value(long nanos, long setAtNanos) {}

  RecentEstimate(TimeSource time) {
    this.time = time;
  }

  void set(long nanos) {
    value = new Value(nanos, time.nanos());
  }

  long nanos() {
    Value known = value;
    return known.nanos() != 0 && time.nanos() - known.setAtNanos() < EXPIRY.toNanos()
        ? known.nanos()
        : 0;
  }
}
