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

/** How long callers wait for the next answer when the leader is gone. */
@Command(
    name = "failover",
    mixinStandardHelpOptions = true,
    description = {
      "Kills or pauses the leader again and again, and measures how long it takes until a caller"
          + " gets a key again.",
      "A killed leader is to cost at most 1.2 s at p50, 2.5 s at p99 and 5 s ever, and a paused one"
          + " 3.5 s at p99."
    })
final class FailoverTrials implements Callable<Integer> {
  private static final int USUAL_TRIALS = 20;
  private static final long CALM_MS = 1_000;

  /** Short, because it limits how well a wait is measured. */
  private static final Duration REST = Duration.ofMillis(20);

  private static final Map<Trouble, List<Goal>> GOALS =
      Map.of(
          Trouble.KILLED, List.of(new Goal(50, 1_200), new Goal(99, 2_500), new Goal(100, 5_000)),
          Trouble.PAUSED, List.of(new Goal(99, 3_500)));

  @Option(
      names = "--trials",
      paramLabel = "N",
      description = "How many, half of them with a paused leader. Default: ${DEFAULT-VALUE}")
  private int trials = USUAL_TRIALS;

  @Option(names = "--seed", paramLabel = "S", description = "Makes the pauses between them.")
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
    Map<Trouble, Histogram> waits = new EnumMap<>(Trouble.class);
    Random dice = new Random(seed);
    try (Arena arena = Arena.open(0, REST)) {
      for (int i = 0; i < trials; i++) {
        Trouble trouble = i % 2 == 0 ? Trouble.KILLED : Trouble.PAUSED;
        Await.pause(Duration.ofMillis(CALM_MS + dice.nextInt((int) CALM_MS)));
        long wait = trial(arena, trouble);
        waits.computeIfAbsent(trouble, unused -> new Histogram(2)).recordValue(wait);
        news.printf(Locale.ROOT, "%d/%d leader %s: %d ms%n", i + 1, trials, name(trouble), wait);
        news.flush();
      }
      out.println(arena.prove());
    }
    waits.forEach((trouble, distribution) -> out.println(line(trouble, distribution)));
    return waits.entrySet().stream().allMatch(each -> isReached(each.getKey(), each.getValue()))
        ? 0
        : 1;
  }

  /** Returns the milliseconds from the fault to the first answer to a request made after it. */
  private static long trial(Arena arena, Trouble trouble) {
    NodeProcess leader = arena.cluster().leader();
    long begun = System.nanoTime();
    trouble.strike(leader);
    long struck = System.nanoTime();
    Await.until(
        "a caller gets a key",
        Checks.PATIENCE,
        () -> arena.traffic().firstAnswerAfter(struck).isPresent());
    long answered = arena.traffic().firstAnswerAfter(struck).orElseThrow();
    trouble.healFully(leader);
    return Duration.ofNanos(answered - begun).toMillis();
  }

  private static String line(Trouble trouble, Histogram waits) {
    return String.format(
        Locale.ROOT,
        "leader %s, %d trials: next answer after p50 %d ms, p90 %d ms, p99 %d ms,"
            + " at most %d ms%s",
        name(trouble),
        waits.getTotalCount(),
        waits.getValueAtPercentile(50),
        waits.getValueAtPercentile(90),
        waits.getValueAtPercentile(99),
        waits.getMaxValue(),
        isReached(trouble, waits) ? "" : ": THE GOAL IS MISSED");
  }

  private static boolean isReached(Trouble trouble, Histogram waits) {
    return GOALS.getOrDefault(trouble, List.of()).stream()
        .allMatch(goal -> waits.getValueAtPercentile(goal.percentile()) <= goal.milliseconds());
  }

  private static String name(Trouble trouble) {
    return trouble.name().toLowerCase(java.util.Locale.ROOT);
  }
}
