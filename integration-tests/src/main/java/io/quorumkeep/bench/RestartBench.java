// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.dev.cluster.LocalCluster;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Measures nodes that have just started, beside the same nodes when they were warm. The load is
 * warm both times, as the clients of a cluster are.
 */
final class RestartBench {
  private final BenchRunner runner;
  private final LocalCluster cluster;
  private final Supplier<ClusterTarget> targets;

  RestartBench(BenchRunner runner, LocalCluster cluster, Supplier<ClusterTarget> targets) {
    this.runner = runner;
    this.cluster = cluster;
    this.targets = targets;
  }

  /** Returns whether all requests were answered and recorded. */
  boolean run(int concurrency, double warmup) throws InterruptedException {
    BenchResult warm = measure(Workload.RETRIEVE, concurrency, warmup);
    cluster.stop();
    long start = System.nanoTime();
    cluster.start();
    double untilReady = (System.nanoTime() - start) / 1e9;
    BenchResult cold = measure(Workload.RETRIEVE_RESTART, concurrency, 0);
    runner.say(
        String.format(
            Locale.ROOT,
            "all nodes were ready %.1f s after their start, and then retrieved %.2f x as many keys",
            untilReady,
            cold.opsPerSecond() / warm.opsPerSecond()));
    return runner.check(warm) && runner.check(cold);
  }

  private BenchResult measure(Workload workload, int concurrency, double before)
      throws InterruptedException {
    try (ClusterTarget target = targets.get()) {
      return runner.run(target, workload.label(), CallMode.UNARY, concurrency, before);
    }
  }
}
