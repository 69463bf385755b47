// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.fake;

import io.quorumkeep.client.QuorumkeepException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Runs a check in which a real deadline must pass, but only after a request has reached its node.
 *
 * <p>A busy machine can miss any short deadline, and a long one would slow every run. So a check
 * that fails is repeated with four times the deadline. It must state its bounds as multiples of the
 * deadline, so that a defect fails with each of them.
 */
public final class ShortDeadline {
  private static final Duration LONG_ENOUGH = Duration.ofSeconds(10);

  private ShortDeadline() {}

  /** Throws the failure of the check if it also fails with a deadline that is long enough. */
  public static void startingAt(Duration deadline, Consumer<Duration> check) {
    try {
      check.accept(deadline);
    } catch (AssertionError | QuorumkeepException e) {
      if (deadline.compareTo(LONG_ENOUGH) >= 0) {
        throw e;
      }
      System.err.println("repeating a check that failed with a deadline of " + deadline + ": " + e);
      startingAt(deadline.multipliedBy(4), check);
    }
  }
}
