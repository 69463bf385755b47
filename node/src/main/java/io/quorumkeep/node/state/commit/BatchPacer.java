// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import java.time.Duration;
import java.util.function.IntSupplier;

/**
 * Makes log entries fewer and fuller while nodes are short of CPU. Confined to one thread.
 *
 * <p>An entry costs every member as much CPU time as dozens of requests. So batches leave at an
 * interval of twice the {@link CpuWait}, which a round trip suffers anyway. That saves CPU time,
 * the wait shrinks, and so does the interval. A lone caller gains nothing from it, and is not
 * paced.
 *
 * <p>The leader exchanges messages with each follower for each entry. So each follower beyond two
 * adds twice the wait to its interval, and pacing begins at a shorter wait. That wait stays short
 * even on a saturated leader, so under heavy load the interval also grows from entry to entry,
 * until the leader no longer waits.
 */
final class BatchPacer {
  private static final int MIN_FACTOR = 2;
  private static final int MAX_FACTOR = 8;

  /** One GC pause causes almost as much. */
  private static final Duration MIN_WAIT = Duration.ofMillis(8);

  private static final Duration MIN_INTERVAL = CpuWait.SHORTAGE.multipliedBy(MIN_FACTOR);
  private static final Duration MAX_INTERVAL = CpuWait.MAX.multipliedBy(MIN_FACTOR);

  /** So many forwarded requests in one entry are a heavy load. */
  private static final int MANY_REQUESTS = 256;

  /** The share by which the interval grows or shrinks with each entry. */
  private static final double STEP = 0.125;

  private static final int MAX_CONCURRENCY = 4;
  private static final int MIN_CONCURRENCY = 2;

  private final CpuWait cpuWait;
  private final Scheduler scheduler;
  private final TimeSource time;
  private final IntSupplier followers;
  private final Runnable goOn;
  private final RecentEstimate grownInterval;

  /** Rises with each batch that several calls share, and falls faster with each other one. */
  private int concurrency;

  private long leftAtNanos;
  private boolean isTimerSet;

  /**
   * Begins without a load.
   *
   * @param followers how many members this node replicates to; 0 unless it leads
   * @param goOn asks again, when the interval has passed
   */
  BatchPacer(
      CpuWait cpuWait, Scheduler scheduler, TimeSource time, IntSupplier followers, Runnable goOn) {
    this.cpuWait = cpuWait;
    this.scheduler = scheduler;
    this.time = time;
    this.followers = followers;
    this.goOn = goOn;
    this.grownInterval = new RecentEstimate(time);
  }

  /** The least time between two batches; usually zero. */
  Duration interval() {
    long nanos =
        concurrency < MIN_CONCURRENCY ? 0 : Math.max(nanosForWait(), grownInterval.nanos());
    return Duration.ofNanos(nanos < MIN_INTERVAL.toNanos() ? 0 : nanos);
  }

  private long nanosForWait() {
    if (cpuWait.nanos() < MIN_WAIT.toNanos()) {
      return 0;
    }
    int factor = factor();
    return Math.max(
        Math.min(factor * cpuWait.nanos(), MAX_INTERVAL.toNanos()),
        Math.min(factor * cpuWait.ofThisNode().toNanos(), EntryInterval.MAX.toNanos()));
  }

  /** How many requests of other nodes make an entry full, so that it need not wait. */
  int fullEntry(int fullBatch) {
    return fullBatch * factor() / MIN_FACTOR;
  }

  private int factor() {
    return Math.max(MIN_FACTOR, Math.min(MAX_FACTOR, MIN_FACTOR * (followers.getAsInt() - 1)));
  }

  /** Whether a batch that is not full should wait. */
  boolean isTooEarly() {
    long interval = interval().toNanos();
    long remaining = interval - (time.nanos() - leftAtNanos);
    if (interval == 0 || remaining <= 0) {
      return false;
    }
    if (!isTimerSet) {
      isTimerSet = true;
      scheduler.after(
          Duration.ofNanos(remaining),
          () -> {
            isTimerSet = false;
            goOn.run();
          });
    }
    return true;
  }

  /**
   * Notes that a batch or an entry left.
   *
   * @param calls how many arrived since the previous one. Another node's batch counts as one
   * @param forwarded how many requests of other nodes it holds
   */
  void left(int calls, int forwarded) {
    boolean isSaturated =
        forwarded >= MANY_REQUESTS
            && cpuWait.ofThisNode().compareTo(MIN_WAIT) >= 0
            && factor() > MIN_FACTOR;
    double next =
        isSaturated ? interval().toNanos() * (1 + STEP) : grownInterval.nanos() * (1 - STEP);
    grownInterval.set(Math.min((long) next, EntryInterval.MAX.toNanos()));
    leftAtNanos = time.nanos();
    concurrency =
        calls > 1
            ? Math.min(MAX_CONCURRENCY, concurrency + 1)
            : Math.max(0, concurrency - MIN_CONCURRENCY);
  }
}
