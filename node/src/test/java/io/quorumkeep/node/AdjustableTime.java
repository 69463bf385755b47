// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.runtime.time.TimeSource;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** The machine's clocks, which a test can move. */
public final class AdjustableTime implements TimeSource {
  private volatile Duration ahead = Duration.ZERO;

  private final AtomicLong spentNanos = new AtomicLong();
  private final Clock clock;

  public AdjustableTime() {
    this(Clock.systemUTC());
  }

  AdjustableTime(Clock clock) {
    this.clock = clock;
  }

  /** Moves the wall clock. */
  public void advance(Duration by) {
    ahead = ahead.plus(by);
  }

  /** Moves the clock of time-outs. */
  public void spend(Duration time) {
    spentNanos.addAndGet(time.toNanos());
  }

  @Override
  public Instant now() {
    return clock.instant().plus(ahead);
  }

  @Override
  public long nanos() {
    return System.nanoTime() + spentNanos.get();
  }
}
