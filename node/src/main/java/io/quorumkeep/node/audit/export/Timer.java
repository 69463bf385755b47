// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import java.time.Duration;

/** Schedules delayed tasks: a port, so that a simulation can control the clock. */
@FunctionalInterface
public interface Timer {
  /** Runs {@code task} once, on any thread, not before {@code delay} has passed. */
  void after(Duration delay, Runnable task);
}
