// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** One workload on one cluster, and the rates of its turns. */
final class ScalingLoad implements AutoCloseable {
  /** Nodes report their CPU wait once a second, and need a few reports to adapt to a load. */
  private static final double LEAD_SECONDS = 3;

  private static final double STEP_SECONDS = 15;
  private static final double IDLE_COMPILERS = 0.03;

  private final ScalingCluster cluster;
  private final ClusterTarget target;
  private final String label;
  private final Consumer<String> out;
  private final int callers;

  private final List<Double> rates = new ArrayList<>();
  private long recordedBefore;
  private long answers;
  private long failures;

  ScalingLoad(
      ScalingCluster cluster,
      ScalingWorkload workload,
      ClusterTarget.Nodes to,
      Consumer<String> out)
      throws IOException, InterruptedException {
    this.out = out;
    this.cluster = cluster;
    this.target = cluster.connect(workload, to);
    this.label = workload.label() + ", " + cluster.size() + " nodes";
    this.callers = workload.callersPerNode() * cluster.size();
  }

  List<Double> rates() {
    return rates;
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
      run(callers, STEP_SECONDS);
      compiling = (cluster.compilerSeconds() - before) / cluster.size() / STEP_SECONDS;
      out.accept(
          String.format(
              Locale.ROOT, "%s: warming up, %.2f cores of JIT for each node", label, compiling));
    }
  }

  /** Begins to count. A cold node may time out, which is reported but is not what this measures. */
  void endWarmUp() {
    if (failures > 0) {
      out.accept(label + ": " + failures + " calls failed during the warm-up");
    }
    recordedBefore = target.recorded();
    answers = 0;
    failures = 0;
  }

  /** Writes flame graphs of the leader and of a follower. */
  void profile(Profiler profiler, String name, double seconds) throws InterruptedException {
    profiler.start(target.processesByRole());
    run(callers, seconds);
    profiler.stop(name).forEach(file -> out.accept("flame graph: " + file));
  }

  private void run(int concurrency, double seconds) throws InterruptedException {
    LoadGenerator load = new LoadGenerator(target, concurrency);
    load.start();
    var unused = load.measure(seconds);
    stop(load);
  }

  /** Takes a turn, and reports its rate and what a use cost each node. */
  void measure(double seconds) throws InterruptedException {
    long entriesBefore = cluster.entries();
    LoadGenerator load = new LoadGenerator(target, callers);
    load.start();
    var unused = load.measure(LEAD_SECONDS);
    Map<String, Double> before = cluster.cpuSeconds();
    double idleBefore = ProcFsStats.idleSeconds();
    LoadGenerator.Measured measured = load.measure(seconds);
    double idleCores = (ProcFsStats.idleSeconds() - idleBefore) / measured.seconds();
    Map<String, Double> after = cluster.cpuSeconds();
    stop(load);
    double rate = measured.answers() / measured.seconds();
    rates.add(rate);
    StringBuilder line =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%s: %.0f/s; %.1f uses per entry; %.2f cores idle; cpu us per use:",
                label,
                rate,
                (double) load.answers() / (cluster.entries() - entriesBefore),
                idleCores));
    after.forEach(
        (node, used) ->
            line.append(' ')
                .append(
                    Math.round(
                        (used - before.getOrDefault(node, 0.0)) * 1e6 / measured.answers())));
    out.accept(line.toString());
  }

  private void stop(LoadGenerator load) throws InterruptedException {
    load.stop();
    answers += load.answers();
    failures += load.failures();
  }

  /** Whether no call failed, and each response has exactly one audit record. */
  boolean check() {
    long recorded = target.recorded() - recordedBefore;
    if (failures > 0 || recorded != answers) {
      out.accept(
          "FAILED: "
              + label
              + ": "
              + answers
              + " responses, "
              + recorded
              + " audit records, "
              + failures
              + " failures "
              + target.errors());
    }
    return failures == 0 && recorded == answers;
  }

  @Override
  public void close() {
    target.close();
  }
}
