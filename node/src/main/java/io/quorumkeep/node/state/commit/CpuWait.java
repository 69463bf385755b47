// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.runtime.time.TimeSource;
import java.time.Duration;

/**
 * Estimates how long threads wait for a CPU, from how late a timer fires. A container that has used
 * up its CPU quota is stopped for the rest of each period, which shows here as tens of
 * milliseconds. Each estimate is written by one thread, and read by any.
 */
public final class CpuWait {

  /** Less is ordinary on a busy machine, where pacing three nodes would only leave CPUs idle. */
  static final Duration SHORTAGE = Duration.ofMillis(20);

  /** A longer delay is a pause, such as a GC, rather than a shortage. */
  static final Duration MAX = Duration.ofMillis(50);

  private static final int SMOOTHING = 8;

  private final TimeSource time;
  private final RecentEstimate own;
  private final RecentEstimate others;

  CpuWait(TimeSource time) {
    this.time = time;
    this.own = new RecentEstimate(time);
    this.others = new RecentEstimate(time);
  }

  /** Takes a sample: a timer that was due at this time fires now. */
  void timerFired(long dueNanos) {
    long late = Math.max(0, Math.min(MAX.toNanos(), time.nanos() - dueNanos));
    long known = own.nanos();
    own.set(known + (late - known) / SMOOTHING);
  }

  public Duration ofThisNode() {
    return Duration.ofNanos(own.nanos());
  }

  /** Takes what most of the other members report. */
  public void setOfOthers(Duration wait) {
    others.set(Math.min(MAX.toNanos(), wait.toNanos()));
  }

  /** Whether this node, or most of the others, are short of CPU. */
  public boolean isShortage() {
    return nanos() >= SHORTAGE.toNanos();
  }

  /** How much later than usual a message may be handled. Zero unless there is a shortage. */
  public Duration messageDelay() {
    // The sender and the receiver each wait for a CPU.
    return Duration.ofNanos(isShortage() ? 2 * nanos() : 0);
  }

  /** The wait of this node or of the others, whichever is longer. */
  long nanos() {
    return Math.max(own.nanos(), others.nanos());
  }
}
