// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Measures the crypto service. Each workload has its turn with what it is compared with, several
 * times if asked for: on a machine that does other work too, ratios say more than rates, and their
 * medians more than one of them.
 */
final class CryptoRuns {
  private static final double PRIMITIVE_SECONDS = 2;

  /** The largest request that a node takes, unless it is configured otherwise. */
  private static final int MAX_MESSAGE_BYTES = 256 << 10;

  private final Runner runner;
  private final Plan plan;
  private final BiFunction<Workload, Shape, ClusterTarget> targets;
  private final Map<String, Map<String, List<Double>>> ratios = new LinkedHashMap<>();

  /**
   * What to measure.
   *
   * @param beside another load, without which and with which each workload is measured
   */
  record Plan(
      List<CryptoWorkload> workloads,
      List<Shape> shapes,
      List<Integer> concurrencies,
      int rounds,
      @Nullable CryptoWorkload beside) {}

  /**
   * Measures as planned.
   *
   * @param targets makes connections to a cluster that has the keys of {@link BenchRequests}
   */
  CryptoRuns(Runner runner, Plan plan, BiFunction<Workload, Shape, ClusterTarget> targets) {
    this.runner = runner;
    this.plan = plan;
    this.targets = targets;
  }

  boolean run() throws InterruptedException {
    boolean good = true;
    for (int round = 0; round < plan.rounds(); round++) {
      for (int concurrency : plan.concurrencies()) {
        for (CryptoWorkload workload : plan.workloads()) {
          good &=
              plan.beside() == null
                  ? compare(workload, concurrency)
                  : disturb(workload, concurrency, plan.beside());
        }
      }
    }
    ratios.forEach((name, all) -> runner.say(name + medians(all)));
    return good;
  }

  // The items of a call use the same key in the same way, so they share an audit record.

  /** With retrieving keys, with the bare primitive, and many in a call with one. */
  private boolean compare(CryptoWorkload workload, int concurrency) throws InterruptedException {
    boolean good = true;
    Primitives.Measured primitive = Primitives.measure(workload, PRIMITIVE_SECONDS);
    double single = 0;
    for (Shape shape : plan.shapes()) {
      int calls = calls(concurrency, shape, primitive.perSecond());
      Result retrieved;
      Result computed;
      try (ClusterTarget retrieving = targets.apply(Workload.RETRIEVE, shape);
          ClusterTarget computing = targets.apply(Workload.RETRIEVE, shape)) {
        if (computing.compute(workload, shape) > MAX_MESSAGE_BYTES) {
          runner.say(workload.label() + ": " + shape.label() + " is too large for a message");
          continue;
        }
        retrieved = runner.run(retrieving, Workload.RETRIEVE.label(), shape, calls);
        computed = runner.run(computing, workload.label(), shape, calls);
      }
      good &= runner.check(retrieved) && runner.check(computed, shape.keysPerCall());
      double rate = computed.opsPerSecond();
      String name = name(workload.label(), shape, calls);
      add(name, "x retrieve", rate / retrieved.opsPerSecond());
      add(name, "x bare", rate / primitive.perSecond());
      add(name, "x retrieve by cpu", retrieved.cpuMicros() / computed.cpuMicros());
      add(name, "x bare by cpu", primitive.cpuMicros() / computed.cpuMicros());
      if (shape == Shape.UNARY) {
        single = rate;
      } else if (single > 0) {
        add(name, "x single calls", rate / single);
      }
    }
    return good;
  }

  /** No more calls than the machine can compute in a second: some signatures take that long. */
  private static int calls(int concurrency, Shape shape, double primitive) {
    return Math.max(1, (int) Math.min(concurrency, primitive / shape.keysPerCall()));
  }

  /** Alone, and then while the other load is under way. */
  private boolean disturb(CryptoWorkload workload, int concurrency, CryptoWorkload other)
      throws InterruptedException {
    boolean good = true;
    int others =
        calls(concurrency, Shape.UNARY, Primitives.measure(other, PRIMITIVE_SECONDS).perSecond());
    for (Shape shape : plan.shapes()) {
      try (ClusterTarget target = targets.apply(Workload.RETRIEVE, shape);
          ClusterTarget beside = targets.apply(Workload.RETRIEVE, Shape.UNARY)) {
        target.compute(workload, shape);
        beside.compute(other, Shape.UNARY);
        Result alone = runner.run(target, workload.label(), shape, concurrency);
        good &= runner.check(alone, shape.keysPerCall());
        Load load = new Load(beside, others);
        load.start();
        String label = workload.label() + "+" + other.label();
        Result disturbed = runner.run(target, label, shape, concurrency);
        load.stop();
        good &= disturbed.counts().failures() + load.failures() == 0;
        String name = name(workload.label() + " beside " + other.label(), shape, concurrency);
        add(name, "x p50 alone", (double) disturbed.micros(50) / alone.micros(50));
        add(name, "x p99 alone", (double) disturbed.micros(99) / alone.micros(99));
        add(name, "x rate alone", disturbed.opsPerSecond() / alone.opsPerSecond());
      }
    }
    return good;
  }

  private static String name(String label, Shape shape, int calls) {
    return String.format(Locale.ROOT, "%-44s %-8s %5s  ", label, shape.label(), calls);
  }

  private void add(String name, String of, double ratio) {
    ratios
        .computeIfAbsent(name, n -> new LinkedHashMap<>())
        .computeIfAbsent(of, o -> new ArrayList<>())
        .add(ratio);
  }

  private static String medians(Map<String, List<Double>> all) {
    List<String> words = new ArrayList<>();
    all.forEach(
        (of, each) -> {
          double median = Median.of(each);
          words.add(String.format(Locale.ROOT, median < 0.1 ? "%.3f %s" : "%.2f %s", median, of));
        });
    return String.join(", ", words);
  }
}
