// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.runtime.time.TimeSource;
import java.time.Duration;

/** How long threads wait for a CPU, estimated from how late a timer fires. Thread-safe. */
public final class CpuWait {
  /** A longer delay is a pause, such as a GC, rather than a shortage. */
  private static final Duration MAX = Duration.ofMillis(50);

  /** An idle node takes no samples. */
  static final Duration EXPIRY = Duration.ofSeconds(3);

  private static final int SMOOTHING = 8;

  private final TimeSource time;
  private long nanos;
  private long sampledNanos;

  CpuWait(TimeSource time) {
    this.time = time;
  }

  /** Takes a sample: a timer that was due at this time fires now. */
  synchronized void timerFired(long dueNanos) {
    long known = ofThisNode().toNanos();
    sampledNanos = time.nanos();
    long late = Math.max(0, Math.min(MAX.toNanos(), sampledNanos - dueNanos));
    nanos = known + (late - known) / SMOOTHING;
  }

  public synchronized Duration ofThisNode() {
    return Duration.ofNanos(time.nanos() - sampledNanos < EXPIRY.toNanos() ? nanos : 0);
  }
}
