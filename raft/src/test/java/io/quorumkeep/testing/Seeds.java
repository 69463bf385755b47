// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.testing;

import java.util.stream.LongStream;

/**
 * Decides which seeds a randomized test runs, and how many. Both come from system properties, so
 * the same command always runs the same cases.
 *
 * <p>A test that scales with {@link #count} or {@link #sweep} carries the tag {@code sweep}, which
 * makes the later tiers run it again with their larger share.
 */
public final class Seeds {
  private Seeds() {}

  /** Returns {@code -Dquorumkeep.seed}, or 1. A release run draws it, and prints it. */
  public static long first() {
    return Long.parseLong(System.getProperty("quorumkeep.seed", "1"));
  }

  /**
   * Returns how many of the seeds or rounds to run, and at least one. {@code -Dquorumkeep.sweep} is
   * the share in percent: 5 by default, 25 in CI, and 100 before a release.
   */
  public static int count(int all) {
    int percent = Integer.parseInt(System.getProperty("quorumkeep.sweep", "5"));
    if (percent < 1) {
      throw new IllegalArgumentException("quorumkeep.sweep must be at least 1, not " + percent);
    }
    return Math.toIntExact(((long) all * percent + 99) / 100);
  }

  /** Returns {@link #count} consecutive seeds, beginning with {@link #first}. */
  public static LongStream sweep(int all) {
    return LongStream.range(first(), first() + count(all));
  }
}
