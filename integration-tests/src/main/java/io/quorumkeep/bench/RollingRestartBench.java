// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Compares latency during a rolling restart with the steady state, both at half the full rate. The
 * nodes restart as the pods of the Helm chart do: in descending order, and with its pauses.
 */
final class RollingRestartBench {
  private static final Duration SETTLE = Duration.ofSeconds(2);
  private static final Duration STEADY = Duration.ofSeconds(10);
  private static final Duration MIN_READY = Duration.ofSeconds(10);
  private static final Duration PRE_STOP = Duration.ofSeconds(5);

  private final BenchRunner runner;
  private final LocalCluster cluster;
  private final LoadTarget target;

  RollingRestartBench(BenchRunner runner, LocalCluster cluster, LoadTarget target) {
    this.runner = runner;
    this.cluster = cluster;
    this.target = target;
  }

  /** Returns whether all calls succeeded. */
  boolean run(int concurrency, double warmup) throws InterruptedException {
    BenchResult full =
        runner.run(target, Workload.RETRIEVE.label(), CallMode.LIBRARY, concurrency, warmup);
    double rate = full.opsPerSecond() / 2;
    OpenLoopLoad load = new OpenLoopLoad(target, rate);
    Histogram steady;
    Histogram rolling;
    load.start();
    try {
      pause(SETTLE);
      var unused = load.takeLatency();
      pause(STEADY);
      steady = report("steady state", load);
      rolling = restartAll(load);
    } finally {
      load.stop();
    }
    rolling.add(load.takeLatency());
    runner.say(
        String.format(
            Locale.ROOT,
            "at %.0f calls per second: p99 %.1f ms in the steady state, %.1f ms in the rolling"
                + " restart (%.1f x); %d calls failed",
            rate,
            millis(steady, 99),
            millis(rolling, 99),
            millis(rolling, 99) / millis(steady, 99),
            load.failures()));
    if (load.failures() > 0) {
      runner.say("FAILED: " + target.errors());
    }
    return runner.check(full) && load.failures() == 0;
  }

  private Histogram restartAll(OpenLoopLoad load) throws InterruptedException {
    Histogram all = new Histogram(3);
    List<NodeProcess> nodes = cluster.nodes();
    for (int i = nodes.size() - 1; i >= 0; i--) {
      NodeProcess node = nodes.get(i);
      String role = node.equals(cluster.leader()) ? " (leader)" : "";
      node.stop();
      all.add(report(node + role + " stops", load));
      node.start();
      LocalCluster.awaitReady(node);
      all.add(report(node + " starts", load));
      pause(i == 0 ? MIN_READY : MIN_READY.plus(PRE_STOP));
      all.add(report(node + " is ready", load));
    }
    return all;
  }

  private Histogram report(String phase, OpenLoopLoad load) {
    Histogram latency = load.takeLatency();
    runner.say(
        String.format(
            Locale.ROOT,
            "%-22s %5.1f s   p50 %6.1f   p90 %6.1f   p99 %6.1f   max %6.1f ms",
            phase,
            (latency.getEndTimeStamp() - latency.getStartTimeStamp()) / 1e3,
            millis(latency, 50),
            millis(latency, 90),
            millis(latency, 99),
            millis(latency, 100)));
    return latency;
  }

  private static double millis(Histogram latency, double percentile) {
    return latency.getValueAtPercentile(percentile) / 1e6;
  }

  private static void pause(Duration duration) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(duration.toNanos());
  }
}
