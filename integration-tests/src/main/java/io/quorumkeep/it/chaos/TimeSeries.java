// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** How a figure went over time, in equal steps, and whether it came to rest. */
record TimeSeries(List<Long> values) {
  private static final String HEIGHTS = "▁▂▃▄▅▆▇█";

  /** By how much the highest value of the last third may exceed that of the third before. */
  private static final double TOLERANCE = 1.1;

  TimeSeries {
    values = List.copyOf(values);
  }

  /**
   * Whether the last third went no higher than the one before it. What grows evenly from nothing
   * exceeds it by half.
   *
   * @param slack a difference that means nothing, in the unit of the figure
   */
  boolean isAtRest(long slack) {
    List<Long> peaks = peaksOfThirds();
    return peaks.get(2) <= peaks.get(1) * TOLERANCE + slack;
  }

  /** The highest value of each third. They show a growth that is too slow for the drawing. */
  List<Long> peaksOfThirds() {
    int third = values.size() / 3;
    return List.of(highest(0, third), highest(third, 2 * third), highest(2 * third, values.size()));
  }

  private long highest(int from, int to) {
    return values.subList(from, to).stream().mapToLong(Long::longValue).max().orElse(0);
  }

  long lowest() {
    return all().min().orElse(0);
  }

  long highest() {
    return all().max().orElse(0);
  }

  private LongStream all() {
    return values.stream().mapToLong(Long::longValue);
  }

  /** A character for each value, from 0 to the highest. */
  String drawn() {
    long top = Math.max(1, highest());
    return values.stream()
        .map(value -> HEIGHTS.charAt((int) (value * (HEIGHTS.length() - 1) / top)))
        .map(String::valueOf)
        .collect(Collectors.joining());
  }
}
