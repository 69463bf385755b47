// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

import java.time.Duration;
import java.time.Instant;

/** The two clocks of a node. */
public interface TimeSource {
  /** The wall clock. May jump; nothing that is safe rests on it. */
  Instant now();

  /** Nanoseconds since some moment; never runs backwards. For time-outs. */
  long nanos();

  /**
   * How much time the wall clocks of all members have skipped together. Only a simulation does
   * that, to leave out months in which nothing happens.
   */
  default Duration skipped() {
    return Duration.ZERO;
  }
}
