// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

import java.time.Duration;
import java.time.Instant;

/**
 * What the wall clock of another member showed at one moment of this node's monotonic clock. That
 * one never jumps, so the reading still tells what the other clock must show some time later, and a
 * jump of this node's own wall clock is seen without asking again.
 *
 * @param shown by the other clock
 * @param atNanos the moment: the middle of the call that asked
 * @param doubt half the time of the call: the moment may have been so much earlier or later
 */
record ClockReading(Instant shown, long atNanos, Duration doubt) {
  /** The reading that a call brought. */
  static ClockReading of(Instant shown, long askedNanos, long answeredNanos) {
    long half = (answeredNanos - askedNanos) / 2;
    return new ClockReading(shown, askedNanos + half, Duration.ofNanos(half));
  }

  /** How far a clock that shows {@code wall} at {@code nanos} is ahead of the other one. */
  Duration ahead(Instant wall, long nanos) {
    return Duration.between(shown.plusNanos(nanos - atNanos), wall);
  }
}
