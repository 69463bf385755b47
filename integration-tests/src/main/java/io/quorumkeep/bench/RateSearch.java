// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

/**
 * Looks for the highest rate that passes. It steps up after a pass and down after a failure, and
 * halves the step whenever it turns. Unlike a bisection, that recovers from one unlucky trial.
 */
final class RateSearch {
  private static final double MIN_FACTOR = 1.05;

  private double rate;
  private double factor = 1.6;
  private int direction;
  private double highest;
  private double highestTried;

  RateSearch(double firstRate) {
    this.rate = firstRate;
  }

  /** The rate to try now. */
  double next() {
    return rate;
  }

  void record(boolean passed) {
    highest = passed ? Math.max(highest, rate) : highest;
    highestTried = Math.max(highestTried, rate);
    int step = passed ? 1 : -1;
    factor = step == -direction ? Math.max(MIN_FACTOR, Math.sqrt(factor)) : factor;
    direction = step;
    rate *= Math.pow(factor, step);
  }

  /** NaN until a rate has passed, and a higher one has failed. */
  double capacity() {
    return highest > 0 && highestTried > highest ? highest : Double.NaN;
  }
}
