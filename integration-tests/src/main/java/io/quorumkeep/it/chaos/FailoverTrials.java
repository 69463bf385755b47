// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How long callers wait for the next response when the leader is gone. */
@Command(
    name = "failover",
    mixinStandardHelpOptions = true,
    description = {
      "Kills or pauses the leader repeatedly, and measures how long it takes until a caller"
          + " gets a key again.",
      "Failover limits: 1.2 s at p50, 2.5 s at p99 and 5 s at most for a killed leader; 3.5 s at"
          + " p99 for a paused one."
    })
final class FailoverTrials implements Callable<Integer> {
  private static final int USUAL_TRIALS = 20;
  private static final long CALM_MS = 1_000;

  /** Short, because it limits how well a wait is measured. */
  private static final Duration REST = Duration.ofMillis(20);

  private static final Map<NodeFault, List<Goal>> GOALS =
      Map.of(
          NodeFault.KILLED, List.of(new Goal(50, 1_200), new Goal(99, 2_500), new Goal(100, 5_000)),
          NodeFault.PAUSED, List.of(new Goal(99, 3_500)));

  @Option(
      names = "--trials",
      paramLabel = "N",
      description = "Number of trials, half with a paused leader. Default: ${DEFAULT-VALUE}")
  private int trials = USUAL_TRIALS;

  @Option(names = "--seed", paramLabel = "S", description = "Seed for the delays between trials.")
  private long seed = 1;

  @Spec private CommandSpec spec = CommandSpec.create();

  /**
   * What a cluster is to reach.
   *
   * @param percentile of all trials
   */
  private record Goal(int percentile, long milliseconds) {}

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter news = spec.commandLine().getErr();
    Map<NodeFault, Histogram> waits = new EnumMap<>(NodeFault.class);
    Random random = new Random(seed);
    try (ChaosCluster chaosCluster = ChaosCluster.open(0, REST)) {
      for (int i = 0; i < trials; i++) {
        NodeFault fault = i % 2 == 0 ? NodeFault.KILLED : NodeFault.PAUSED;
        Await.pause(Duration.ofMillis(CALM_MS + random.nextInt((int) CALM_MS)));
        long wait = trial(chaosCluster, fault);
        waits.computeIfAbsent(fault, unused -> new Histogram(2)).recordValue(wait);
        news.printf(Locale.ROOT, "%d/%d leader %s: %d ms%n", i + 1, trials, name(fault), wait);
        news.flush();
      }
      out.println(chaosCluster.prove());
    }
    waits.forEach((fault, distribution) -> out.println(line(fault, distribution)));
    return waits.entrySet().stream().allMatch(each -> isReached(each.getKey(), each.getValue()))
        ? 0
        : 1;
  }

  /** Returns the milliseconds from the fault to the first response to a request made after it. */
  private static long trial(ChaosCluster chaosCluster, NodeFault fault) {
    NodeProcess leader = chaosCluster.cluster().leader();
    long begun = System.nanoTime();
    fault.strike(leader);
    long struck = System.nanoTime();
    Await.until(
        "a caller gets a key",
        ChaosInvariants.TIMEOUT,
        () -> chaosCluster.traffic().firstAnswerAfter(struck).isPresent());
    long answered = chaosCluster.traffic().firstAnswerAfter(struck).orElseThrow();
    fault.healFully(leader);
    return Duration.ofNanos(answered - begun).toMillis();
  }

  private static String line(NodeFault fault, Histogram waits) {
    return String.format(
        Locale.ROOT,
        "leader %s, %d trials: next answer after p50 %d ms, p90 %d ms, p99 %d ms,"
            + " at most %d ms%s",
        name(fault),
        waits.getTotalCount(),
        waits.getValueAtPercentile(50),
        waits.getValueAtPercentile(90),
        waits.getValueAtPercentile(99),
        waits.getMaxValue(),
        isReached(fault, waits) ? "" : ": THE GOAL IS MISSED");
  }

  private static boolean isReached(NodeFault fault, Histogram waits) {
    return GOALS.getOrDefault(fault, List.of()).stream()
        .allMatch(goal -> waits.getValueAtPercentile(goal.percentile()) <= goal.milliseconds());
  }

  private static String name(NodeFault fault) {
    return fault.name().toLowerCase(java.util.Locale.ROOT);
  }
}
