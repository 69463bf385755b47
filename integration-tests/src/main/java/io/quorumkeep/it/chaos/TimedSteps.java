// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What is done to a cluster, one step after the other, and how long callers waited meanwhile. */
final class TimedSteps {
  private static final double NANOS_IN_SECOND = 1e9;

  private final RetrievalLoad traffic;
  private final PeakMemoryTracker peaks;
  private final int waitFactor;
  private final PrintWriter news;
  private final List<Step> done = new ArrayList<>();

  TimedSteps(RetrievalLoad traffic, PeakMemoryTracker peaks, int waitFactor, PrintWriter news) {
    this.traffic = traffic;
    this.peaks = peaks;
    this.waitFactor = waitFactor;
    this.news = news;
  }

  /**
   * A step that is complete.
   *
   * @param longestWait that a caller may have for one answer
   */
  private record Step(String name, Duration longestWait, long fromNanos, long toNanos) {}

  /** What can fail by itself. */
  @FunctionalInterface
  interface Action {
    void run() throws Exception;
  }

  /**
   * Does something, and measures it.
   *
   * @param longestWait that a caller may have for one answer meanwhile
   */
  void take(String name, Duration longestWait, Action action) throws Exception {
    peaks.callOthers(name);
    long from = System.nanoTime();
    action.run();
    Step step = new Step(name, longestWait.multipliedBy(waitFactor), from, System.nanoTime());
    done.add(step);
    say(line(step));
  }

  /** Tells whoever waits for the end. */
  void say(String line) {
    news.println(line);
    news.flush();
  }

  /** A line for each step. To be asked when all callers have ended. */
  List<String> lines() {
    return done.stream().map(this::line).toList();
  }

  /** Whether nobody waited too long. */
  boolean areGood() {
    return done.stream().allMatch(this::isGood);
  }

  private boolean isGood(Step step) {
    return waited(step).compareTo(step.longestWait()) <= 0;
  }

  private Duration waited(Step step) {
    return traffic.longestWait(step.fromNanos(), step.toNanos());
  }

  private String line(Step step) {
    return String.format(
        Locale.ROOT,
        "%-32s %8.1f s   longest wait %6d ms%s",
        step.name(),
        (step.toNanos() - step.fromNanos()) / NANOS_IN_SECOND,
        waited(step).toMillis(),
        isGood(step) ? "" : ": MORE THAN " + step.longestWait().toMillis());
  }
}
