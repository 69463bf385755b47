// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/** One workload on one cluster, and the search for its capacity. */
final class ScalingLoad implements AutoCloseable {
  /** Nodes report their CPU wait once a second, and need a few reports to adapt to a load. */
  private static final double LEAD_SECONDS = 3;

  private static final Duration MAX_P99 = Duration.ofMillis(250);

  /** After this, the Java client sends a retrieval again, which gets a record of its own. */
  private static final Duration HEDGE_DELAY = Duration.ofSeconds(1);

  private static final double STEP_SECONDS = 15;
  private static final double IDLE_COMPILERS = 0.03;

  private final ScalingCluster cluster;
  private final ClusterTarget target;
  private final String label;
  private final Consumer<String> out;
  private final int callers;

  private RateSearch search = new RateSearch(1);
  private boolean mayHaveRepeated;
  private long recordedBefore;
  private long answers;
  private long failures;

  ScalingLoad(
      String name,
      ScalingCluster cluster,
      ScalingWorkload workload,
      ClusterTarget.Nodes to,
      Consumer<String> out)
      throws IOException, InterruptedException {
    this.out = out;
    this.cluster = cluster;
    this.target = cluster.connect(workload, to);
    this.label = workload.label() + ", " + name;
    this.callers = workload.callersPerNode() * cluster.size();
  }

  /** The highest rate without a failure and within the p99; NaN if the turns did not show it. */
  double capacity() {
    return search.capacity();
  }

  /**
   * Runs without a quota until the JIT compilers are nearly idle.
   *
   * @param maxSeconds for each node
   */
  void warmUp(double maxSeconds) throws IOException, InterruptedException {
    cluster.liftLimits();
    // Cold nodes and a cold load would not finish all handshakes in time if they began at once.
    for (int few = cluster.size(); few < callers; few = Math.min(2 * few, few + callers / 8)) {
      run(few, 1);
    }
    double compiling = 1;
    for (double spent = 0;
        spent < maxSeconds * cluster.size() && compiling > IDLE_COMPILERS;
        spent += STEP_SECONDS) {
      double before = cluster.compilerSeconds();
      // A few callers make many entries, whose code needs compiling too.
      run(cluster.size(), STEP_SECONDS / 2);
      run(callers, STEP_SECONDS / 2);
      compiling = (cluster.compilerSeconds() - before) / cluster.size() / STEP_SECONDS;
      out.accept(
          String.format(
              Locale.ROOT, "%s: warming up, %.2f cores of JIT for each node", label, compiling));
    }
  }

  /**
   * Sets the quota, guesses a first rate, and begins to count. Timeouts until then are only
   * reported.
   */
  void endWarmUp(double cores) throws IOException, InterruptedException {
    cluster.limit(cores);
    search = new RateSearch(Math.max(1, run(callers, LEAD_SECONDS) / 2));
    // Counting reads the whole trail.
    cluster.liftLimits();
    if (failures > 0) {
      out.accept(label + ": " + failures + " calls failed during the warm-up");
    }
    recordedBefore = target.recorded();
    answers = 0;
    mayHaveRepeated = false;
    cluster.limit(cores);
  }

  /** Writes flame graphs of the leader and of a follower. */
  void profile(Profiler profiler, String name, double seconds) throws InterruptedException {
    profiler.start(target.processesByRole());
    run(callers, seconds);
    profiler.stop(name).forEach(file -> out.accept("flame graph: " + file));
  }

  /** Returns the rate of a closed loop. */
  private double run(int concurrency, double seconds) throws InterruptedException {
    LoadGenerator load = new LoadGenerator(target, concurrency);
    load.start();
    LoadGenerator.Measured measured = load.measure(seconds);
    load.stop();
    answers += load.answers();
    failures += load.failures();
    mayHaveRepeated = true;
    return measured.answers() / measured.seconds();
  }

  /** Tries the next rate, and reports its latency and what a use cost each node. */
  void measure(double seconds) throws InterruptedException {
    long entriesBefore = cluster.entries();
    Map<String, Double> before = cluster.cpuSeconds();
    OpenLoopLoad load = new OpenLoopLoad(target, search.next());
    load.start();
    TimeUnit.NANOSECONDS.sleep((long) (LEAD_SECONDS * 1e9));
    long longestOfLead = load.takeLatency().getMaxValue();
    double idleBefore = ProcFsStats.idleSeconds();
    TimeUnit.NANOSECONDS.sleep((long) (seconds * 1e9));
    double idleCores = (ProcFsStats.idleSeconds() - idleBefore) / seconds;
    load.stop();
    Map<String, Double> after = cluster.cpuSeconds();
    Histogram latency = load.takeLatency();
    long p99 = latency.getValueAtPercentile(99);
    answers += load.answers();
    mayHaveRepeated |=
        load.failures() > 0
            || Math.max(longestOfLead, latency.getMaxValue()) >= HEDGE_DELAY.toNanos();
    StringBuilder line =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%s: %.0f/s; p99 %.0f ms; %d failed; %.1f uses per entry; %.2f cores idle;"
                    + " cpu us per use:",
                label,
                search.next(),
                p99 / 1e6,
                load.failures(),
                (double) load.answers() / (cluster.entries() - entriesBefore),
                idleCores));
    after.forEach((node, used) ->
        line.append(' ')
            .append(Math.round((used - before.getOrDefault(node, 0.0)) * 1e6 / load.answers())));
    out.accept(line.toString());
    search.record(load.failures() == 0 && latency.getTotalCount() > 0 && p99 < MAX_P99.toNanos());
  }

  /** Lifts the quota, and returns whether the responses have their audit records. */
  boolean check() throws IOException {
    cluster.liftLimits();
    long recorded = target.recorded() - recordedBefore;
    boolean isAudited = mayHaveRepeated ? recorded >= answers : recorded == answers;
    if (!isAudited) {
      out.accept(
          "FAILED: " + label + ": " + answers + " responses, " + recorded + " audit records");
    }
    return isAudited;
  }

  @Override
  public void close() {
    target.close();
  }
}
