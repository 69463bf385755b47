// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Measures several loads in turn, in rounds, all of them warm, and says how they compare. A machine
 * can become twice as fast or slow within minutes; the ratio of two neighbors in time stays.
 */
final class InterleavedComparison {
  private static final double LEAD_SECONDS = 1;

  private final BenchRunner runner;
  private final int rounds;

  /** For each load, what was measured of it in each round. */
  private final Map<String, Map<String, List<Double>>> figures = new LinkedHashMap<>();

  /**
   * What a load asks for.
   *
   * @param answersPerRecord so many responses share an audit record
   */
  record Work(String label, CallMode shape, int concurrency, int answersPerRecord) {}

  /**
   * One load. It is compared with the first one that does the same work, and with the peer.
   *
   * @param variant of the cluster or the way to it, such as {@code leader}
   * @param ofPeer how another product does this work
   * @param warmup seconds of load before the first round
   */
  record Contender(
      LoadTarget target, Work work, String variant, @Nullable Work ofPeer, double warmup) {
    private String label() {
      return variant.isEmpty() ? work.label() : work.label() + "@" + variant;
    }
  }

  InterleavedComparison(BenchRunner runner, int rounds) {
    this.runner = runner;
    this.rounds = rounds;
  }

  boolean run(List<Contender> contenders) throws InterruptedException {
    boolean good = true;
    for (Contender contender : contenders) {
      runner.say(
          String.format(
              Locale.ROOT, "%s warms up for %.0f s", name(contender), contender.warmup()));
      runner.warmUp(contender.target(), contender.work().concurrency(), contender.warmup());
    }
    var unused = runner.profile(false);
    for (int round = 0; round < rounds; round++) {
      Map<Contender, BenchResult> results = new LinkedHashMap<>();
      for (Contender contender : contenders) {
        BenchResult result = measure(contender);
        results.put(contender, result);
        good &= runner.check(result, contender.work().answersPerRecord());
      }
      results.forEach((contender, result) -> note(contender, result, results));
    }
    // The profiler slows only the nodes, so its round does not count.
    if (runner.profile(true)) {
      for (Contender contender : contenders) {
        if (!contender.target().processesByRole().isEmpty()) {
          good &= runner.check(measure(contender), contender.work().answersPerRecord());
        }
      }
    }
    figures.forEach(
        (load, all) -> all.forEach((what, each) -> runner.say(load + "  " + what + spread(each))));
    return good;
  }

  private BenchResult measure(Contender contender) throws InterruptedException {
    Work work = contender.work();
    return runner.run(
        contender.target(), contender.label(), work.shape(), work.concurrency(), LEAD_SECONDS);
  }

  private void note(Contender one, BenchResult result, Map<Contender, BenchResult> round) {
    add(one, "per second", result.opsPerSecond());
    add(one, "cpu us of the servers", result.serverCpuMicros());
    if (result.counts().audited() >= 0) {
      add(one, "cpu of the busiest node x the others", result.busiestToOthers());
      double records = 1e6 / one.work().answersPerRecord();
      add(one, "audit records per cpu second of the servers", records / result.serverCpuMicros());
      add(one, "audit records per cpu second with the load", records / result.cpuMicros());
    }
    round.forEach((other, alone) -> {
      if (other.target().equals(one.target())
          && other.work().concurrency() == 1
          && !other.equals(one)) {
        add(
            one,
            "mean latency x one caller",
            result.measured().latency().getMean() / alone.measured().latency().getMean());
      }
    });
    for (Work work : Arrays.asList(one.ofPeer(), one.work())) {
      round.entrySet().stream()
          .filter(other -> other.getKey().work().equals(work))
          .findFirst()
          .filter(first -> !first.getKey().equals(one))
          .ifPresent(first -> compare(one, result, first.getValue()));
    }
  }

  private void compare(Contender one, BenchResult result, BenchResult other) {
    String times = " x " + other.workload();
    add(one, "rate" + times, result.opsPerSecond() / other.opsPerSecond());
    add(one, "cpu" + times, result.cpuMicros() / other.cpuMicros());
    add(one, "cpu of the servers" + times, result.serverCpuMicros() / other.serverCpuMicros());
  }

  private void add(Contender contender, String what, double figure) {
    figures
        .computeIfAbsent(name(contender), name -> new LinkedHashMap<>())
        .computeIfAbsent(what, name -> new ArrayList<>())
        .add(figure);
  }

  private static String name(Contender contender) {
    Work work = contender.work();
    return String.format(
        Locale.ROOT, "%-24s %-8s %5d", contender.label(), work.shape().label(), work.concurrency());
  }

  static String spread(List<Double> each) {
    double median = Median.of(each);
    return String.format(
        Locale.ROOT,
        median < 100 ? " %.2f (%.2f to %.2f)" : " %.0f (%.0f to %.0f)",
        median,
        Collections.min(each),
        Collections.max(each));
  }
}
