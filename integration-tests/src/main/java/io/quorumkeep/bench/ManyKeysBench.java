// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Measures what needs very many keys, each workload beside retrieving a few: what the machine and
 * the compilers do meanwhile then befalls both.
 */
final class ManyKeysBench {
  private static final int ROUNDS = 3;
  private static final long DUE_SET_UP_MILLIS = 30_000;

  private final BenchRunner runner;
  private final Plan plan;
  private final BiFunction<Workload, CallMode, ClusterTarget> targets;
  private final Map<Workload, List<Double>> rates = new EnumMap<>(Workload.class);
  private int made;

  /**
   * What to measure.
   *
   * @param warmup seconds of load before the first run
   * @param made so many keys there are already
   * @param many so many there are to be
   * @param due so many are rotated at once
   */
  record Plan(
      CallMode shape, List<Integer> concurrencies, double warmup, int made, int many, int due) {}

  ManyKeysBench(
      BenchRunner runner, Plan plan, BiFunction<Workload, CallMode, ClusterTarget> targets) {
    this.runner = runner;
    this.plan = plan;
    this.targets = targets;
    this.made = plan.made();
  }

  /** Whether a workload is measured here. */
  static boolean takes(Workload workload) {
    return turn(workload) > 0;
  }

  /** Last comes what goes on by itself, because it would be counted to whatever comes after it. */
  static int turn(Workload workload) {
    return switch (workload) {
      case RETRIEVE_MANY -> 1;
      case RETRIEVE_ERASE -> 2;
      case RETRIEVE_DUE -> 3;
      default -> 0;
    };
  }

  boolean run(Workload workload) throws InterruptedException {
    return switch (workload) {
      case RETRIEVE_MANY -> ofMany();
      case RETRIEVE_ERASE -> whileErasing();
      case RETRIEVE_DUE -> whileDue();
      default -> throw new IllegalArgumentException(workload + " needs few keys");
    };
  }

  private boolean ofMany() throws InterruptedException {
    boolean good = true;
    for (int concurrency : plan.concurrencies()) {
      good &= runOnce(Workload.RETRIEVE, concurrency, plan.warmup());
    }
    try (ClusterTarget few = targets.apply(Workload.RETRIEVE, plan.shape())) {
      IdleFootprint footprint = new IdleFootprint(few.processes());
      runner.say("idle with " + made + " keys: " + footprint.measure());
      makeMany(few);
      runner.say("idle with " + made + " keys: " + footprint.measure());
    }
    for (int concurrency : plan.concurrencies()) {
      rates.clear();
      double before = plan.warmup();
      for (int round = 0; round < ROUNDS; round++) {
        // The first look at a key reads it from disk, so few of them are first looks in the run.
        good &= runOnce(Workload.RETRIEVE_MANY, concurrency, before);
        before = plan.warmup() / 5;
        good &= runOnce(Workload.RETRIEVE, concurrency, before);
      }
      runner.say(
          String.format(
              Locale.ROOT,
              "at %d under way: retrieve-many %.2f x retrieve, medians of %d",
              concurrency,
              medianRate(Workload.RETRIEVE_MANY) / medianRate(Workload.RETRIEVE),
              ROUNDS));
    }
    return good;
  }

  /** With connections of its own, because the leader may be another one than before. */
  private boolean runOnce(Workload workload, int concurrency, double before)
      throws InterruptedException {
    try (ClusterTarget target = targets.apply(workload, plan.shape())) {
      BenchResult result = runner.run(target, workload.label(), plan.shape(), concurrency, before);
      rates.computeIfAbsent(workload, w -> new ArrayList<>()).add(result.opsPerSecond());
      return runner.check(result);
    }
  }

  private double medianRate(Workload workload) {
    return Median.of(rates.getOrDefault(workload, List.of()));
  }

  private void makeMany(ClusterTarget target) throws InterruptedException {
    int more = plan.many() - made;
    if (more > 0) {
      long start = System.nanoTime();
      target.createManyKeys(made, plan.many());
      made = plan.many();
      double took = (System.nanoTime() - start) / 1e9;
      runner.say(String.format(Locale.ROOT, "made %d keys: %.0f/s", more, more / took));
    }
  }

  /** Retrieves, and again while an erasure moves all keys; then lets it end undisturbed. */
  private boolean whileErasing() throws InterruptedException {
    boolean good = true;
    try (ClusterTarget target = targets.apply(Workload.RETRIEVE_ERASE, plan.shape())) {
      makeMany(target);
      for (int concurrency : plan.concurrencies()) {
        good &= runner.check(run(target, Workload.RETRIEVE, concurrency));
        target.startErasure();
        BenchResult result =
            runner.run(target, Workload.RETRIEVE_ERASE.label(), plan.shape(), concurrency, 1);
        runner.say("records of the erasure meanwhile: " + others(result));
        good &= result.counts().failures() == 0;
        ErasureMonitor erasures = new ErasureMonitor(target);
        runner.say(erasures.untilMoved());
        runner.say(erasures.untilErased());
      }
    }
    return good;
  }

  /** Retrieves with nothing due, and again while all of the keys that are due get rotated. */
  private boolean whileDue() throws InterruptedException {
    boolean good = true;
    for (int concurrency : plan.concurrencies()) {
      try (ClusterTarget target = targets.apply(Workload.RETRIEVE_DUE, plan.shape())) {
        good &= runner.check(run(target, Workload.RETRIEVE, concurrency));
        long when = System.currentTimeMillis() + DUE_SET_UP_MILLIS;
        target.createDueKeys(plan.due(), when);
        long left = when - System.currentTimeMillis();
        if (left < 0) {
          runner.say("FAILED: the keys were due before all of them were made");
          return false;
        }
        BenchResult result =
            runner.run(
                target, Workload.RETRIEVE_DUE.label(), plan.shape(), concurrency, left / 1_000.0);
        runner.say("rotated meanwhile: " + others(result) + " of " + plan.due());
        good &= result.counts().failures() == 0;
      }
    }
    return good;
  }

  private BenchResult run(ClusterTarget target, Workload workload, int concurrency)
      throws InterruptedException {
    return runner.run(target, workload.label(), plan.shape(), concurrency);
  }

  /** Audit records of what was not asked for. */
  private static long others(BenchResult result) {
    return result.counts().audited() - result.counts().answers();
  }
}
