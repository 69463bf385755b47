// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Starts calls at a fixed rate, whether or not earlier ones have ended. Latency counts from when a
 * call was due, so a stall shows in every call that it delays.
 */
final class OpenLoopLoad {
  private static final int DIGITS = 3;

  /** A blocking call takes a thread. Further calls queue, and that counts as latency. */
  private static final int MAX_IN_FLIGHT = 4_096;

  private static final int DRAIN_SECONDS = 60;

  private final LoadTarget target;
  private final double intervalNanos;
  private final long startNanos = System.nanoTime();
  private final Recorder latency = new Recorder(DIGITS);
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final AtomicLong answers = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private long started;

  OpenLoopLoad(LoadTarget target, double callsPerSecond) {
    this.target = target;
    this.intervalNanos = 1e9 / callsPerSecond;
  }

  void start() {
    var unused = thread.scheduleWithFixedDelay(this::startDueCalls, 0, 1, TimeUnit.MILLISECONDS);
  }

  /** The latencies in nanoseconds of the calls that have ended since the last time. */
  Histogram takeLatency() {
    return latency.getIntervalHistogram();
  }

  long answers() {
    return answers.get();
  }

  /** Calls that failed or were refused. */
  long failures() {
    return failures.get();
  }

  /** Starts no more calls, and waits for those in flight. */
  void stop() throws InterruptedException {
    thread.shutdown();
    if (!thread.awaitTermination(DRAIN_SECONDS, TimeUnit.SECONDS)
        || !inFlight.tryAcquire(MAX_IN_FLIGHT, DRAIN_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException("some calls were never answered");
    }
  }

  private void startDueCalls() {
    long due = (long) ((System.nanoTime() - startNanos) / intervalNanos);
    while (started < due && inFlight.tryAcquire()) {
      long dueNanos = startNanos + (long) (++started * intervalNanos);
      target.call((good, bad) -> {
        latency.recordValue(Math.max(0, System.nanoTime() - dueNanos));
        answers.addAndGet(good);
        failures.addAndGet(bad);
        inFlight.release();
      });
    }
  }
}
