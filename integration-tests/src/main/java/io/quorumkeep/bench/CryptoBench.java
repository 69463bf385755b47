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
final class CryptoBench {
  private static final double PRIMITIVE_SECONDS = 2;

  /** The largest request that a node takes, unless it is configured otherwise. */
  private static final int MAX_MESSAGE_BYTES = 256 << 10;

  private final BenchRunner runner;
  private final Plan plan;
  private final BiFunction<Workload, CallMode, ClusterTarget> targets;
  private final Map<String, Map<String, List<Double>>> ratios = new LinkedHashMap<>();

  /**
   * What to measure.
   *
   * @param beside another load, without which and with which each workload is measured
   */
  record Plan(
      List<CryptoWorkload> workloads,
      List<CallMode> shapes,
      List<Integer> concurrencies,
      int rounds,
      @Nullable CryptoWorkload beside) {}

  /**
   * Measures as planned.
   *
   * @param targets makes connections to a cluster that has the keys of {@link BenchRequests}
   */
  CryptoBench(
      BenchRunner runner, Plan plan, BiFunction<Workload, CallMode, ClusterTarget> targets) {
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
    CryptoPrimitivesBench.Measured primitive =
        CryptoPrimitivesBench.measure(workload, PRIMITIVE_SECONDS);
    double single = 0;
    for (CallMode mode : plan.shapes()) {
      int calls = calls(concurrency, mode, primitive.perSecond());
      BenchResult retrieved;
      BenchResult computed;
      try (ClusterTarget retrieving = targets.apply(Workload.RETRIEVE, mode);
          ClusterTarget computing = targets.apply(Workload.RETRIEVE, mode)) {
        if (computing.compute(workload, mode) > MAX_MESSAGE_BYTES) {
          runner.say(workload.label() + ": " + mode.label() + " is too large for a message");
          continue;
        }
        retrieved = runner.run(retrieving, Workload.RETRIEVE.label(), mode, calls);
        computed = runner.run(computing, workload.label(), mode, calls);
      }
      good &= runner.check(retrieved) && runner.check(computed, mode.keysPerCall());
      double rate = computed.opsPerSecond();
      String name = name(workload.label(), mode, calls);
      add(name, "x retrieve", rate / retrieved.opsPerSecond());
      add(name, "x bare", rate / primitive.perSecond());
      add(name, "x retrieve by cpu", retrieved.cpuMicros() / computed.cpuMicros());
      add(name, "x bare by cpu", primitive.cpuMicros() / computed.cpuMicros());
      if (mode == CallMode.UNARY) {
        single = rate;
      } else if (single > 0) {
        add(name, "x single calls", rate / single);
      }
    }
    return good;
  }

  /** No more calls than the machine can compute in a second: some signatures take that long. */
  private static int calls(int concurrency, CallMode mode, double primitive) {
    return Math.max(1, (int) Math.min(concurrency, primitive / mode.keysPerCall()));
  }

  /** Alone, and then while the other load is in progress. */
  private boolean disturb(CryptoWorkload workload, int concurrency, CryptoWorkload other)
      throws InterruptedException {
    boolean good = true;
    int others =
        calls(
            concurrency,
            CallMode.UNARY,
            CryptoPrimitivesBench.measure(other, PRIMITIVE_SECONDS).perSecond());
    for (CallMode mode : plan.shapes()) {
      try (ClusterTarget target = targets.apply(Workload.RETRIEVE, mode);
          ClusterTarget beside = targets.apply(Workload.RETRIEVE, CallMode.UNARY)) {
        target.compute(workload, mode);
        beside.compute(other, CallMode.UNARY);
        BenchResult alone = runner.run(target, workload.label(), mode, concurrency);
        good &= runner.check(alone, mode.keysPerCall());
        LoadGenerator load = new LoadGenerator(beside, others);
        load.start();
        String label = workload.label() + "+" + other.label();
        BenchResult disturbed = runner.run(target, label, mode, concurrency);
        load.stop();
        good &= disturbed.counts().failures() + load.failures() == 0;
        String name = name(workload.label() + " beside " + other.label(), mode, concurrency);
        add(name, "x p50 alone", (double) disturbed.micros(50) / alone.micros(50));
        add(name, "x p99 alone", (double) disturbed.micros(99) / alone.micros(99));
        add(name, "x rate alone", disturbed.opsPerSecond() / alone.opsPerSecond());
      }
    }
    return good;
  }

  private static String name(String label, CallMode mode, int calls) {
    return String.format(Locale.ROOT, "%-44s %-8s %5s  ", label, mode.label(), calls);
  }

  private void add(String name, String of, double ratio) {
    ratios
        .computeIfAbsent(name, n -> new LinkedHashMap<>())
        .computeIfAbsent(of, o -> new ArrayList<>())
        .add(ratio);
  }

  private static String medians(Map<String, List<Double>> all) {
    List<String> words = new ArrayList<>();
    all.forEach((of, each) -> {
      double median = Median.of(each);
      words.add(String.format(Locale.ROOT, median < 0.1 ? "%.3f %s" : "%.2f %s", median, of));
    });
    return String.join(", ", words);
  }
}
