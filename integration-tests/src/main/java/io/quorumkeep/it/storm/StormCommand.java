// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.chaos.BackgroundLoops;
import io.quorumkeep.it.storm.Violation.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a storm from start to verdict. */
@Command(
    name = "storm",
    mixinStandardHelpOptions = true,
    description =
        "Runs three nodes and Kafka under random and aimed faults, then checks the history"
            + " of all calls. Power cuts need root.")
public final class StormCommand implements Callable<Integer> {
  /** The history, the trail and the topic must fit on the heap. */
  private static final long MAX_CALLS = 1_000_000;

  private static final int ACKNOWLEDGED_BETWEEN_ROUNDS = 60;

  /** Each raise keeps the cluster below the newest feature level for two more rounds. */
  private static final int MINUTES_PER_RAISE = 15;

  private static final int MAX_RAISES = 4;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "Time limit for starting faults. Default: ${DEFAULT-VALUE}")
  private int minutes = 3;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "Seed for the fault schedule. Default: ${DEFAULT-VALUE}")
  private long seed = 1;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Approximate limit on calls per second. Default: ${DEFAULT-VALUE}")
  private int rate = 40;

  @Option(
      names = "--faults",
      paramLabel = "KIND",
      split = ",",
      description =
          "Any of ${COMPLETION-CANDIDATES}. Default: all but lying-fsync, which loses data"
              + " on purpose to test the checker.")
  private List<Fault> requested = new ArrayList<>();

  @Option(
      names = "--moments",
      paramLabel = "MOMENT",
      split = ",",
      description =
          "Any of ${COMPLETION-CANDIDATES}. Every round is aimed at these. Default: every second"
              + " round is aimed, at all of them, unless --faults is given.")
  private List<Moment> requestedMoments = new ArrayList<>();

  @Spec private CommandSpec spec = CommandSpec.create();

  private final List<Violation> violations = new ArrayList<>();

  @Override
  public Integer call() throws IOException {
    if (minutes < 1 || rate < 1 || TimeUnit.MINUTES.toSeconds(minutes) > MAX_CALLS / rate) {
      throw new ParameterException(
          spec.commandLine(),
          "--minutes and --rate must be positive, and amount to at most " + MAX_CALLS + " calls");
    }
    Path directory = Files.createTempDirectory("quorumkeep-storm-");
    StormReport report = new StormReport(spec.commandLine().getOut(), directory);
    report.progress("seed " + seed + ": starting the cluster in " + directory);
    try (StormCluster cluster = new StormCluster(directory, raises(), report::progress)) {
      cluster.start();
      try (Workload workload = new Workload(cluster.local(), seed)) {
        run(cluster, workload, report);
      }
    }
    if (!violations.isEmpty()) {
      return 1;
    }
    LocalCluster.delete(directory);
    report.print("ok: no violation in " + minutes + " min with seed " + seed);
    return 0;
  }

  private Set<Moment> moments() {
    if (!requestedMoments.isEmpty()) {
      return EnumSet.copyOf(requestedMoments);
    }
    return requested.isEmpty() ? EnumSet.allOf(Moment.class) : Set.of();
  }

  private int raises() {
    return moments().contains(Moment.LEVEL_RAISE)
        ? Math.min(MAX_RAISES, 1 + minutes / MINUTES_PER_RAISE)
        : 0;
  }

  private void run(StormCluster cluster, Workload workload, StormReport report) throws IOException {
    Set<Fault> faults = possibleFaults(cluster, report);
    ReplicaDamage damage = new ReplicaDamage(cluster, report::progress);
    Nemesis nemesis = new Nemesis(cluster, damage, report::progress);
    AimedRounds aimed = new AimedRounds(cluster, damage, nemesis, report::progress);
    FaultSchedule random = new FaultSchedule(faults, seed);
    AimSchedule aims = new AimSchedule(moments(), faults, raises(), seed);
    IntConsumer rounds =
        round -> {
          boolean isAimed = round % 2 == 1 || !requestedMoments.isEmpty();
          Optional<AimSchedule.Round> next = isAimed ? aims.nextRound() : Optional.empty();
          next.ifPresentOrElse(aimed::run, () -> nemesis.run(random.nextRound()));
        };
    try (nemesis) {
      workload.createFirstKeys();
      if (faults.contains(Fault.CHANGED_ROWS) || !moments().isEmpty()) {
        // This restart also lets the first node announce its real feature level.
        damage.rememberRows();
      }
      runRounds(cluster, workload, rounds, report);
      check(cluster, workload.history(), report);
    } catch (RuntimeException e) {
      e.printStackTrace(spec.commandLine().getErr());
      cluster.members().forEach(node -> report.print(node + " /readyz:\n" + node.readiness()));
      violations.add(new Violation(Check.PROGRESS, e.toString()));
      violations.addAll(Checker.check(workload.history()));
    }
    if (nemesis.injected().isEmpty()) {
      violations.add(new Violation(Check.PROGRESS, "no fault was injected"));
    }
    if (aimed.isBlind()) {
      violations.add(new Violation(Check.PROGRESS, "no moment that was aimed at was seen"));
    }
    report.summarize(workload.history(), nemesis.injected());
    report.summarize(moments(), aimed.hits());
    Set<Fault> missing = Fault.tolerated();
    missing.removeAll(nemesis.injected().keySet());
    if (!missing.isEmpty()) {
      report.print("not injected: " + missing);
    }
    if (!violations.isEmpty()) {
      report.fail(violations, workload.history());
    }
  }

  private Set<Fault> possibleFaults(StormCluster cluster, StormReport report) {
    Set<Fault> faults = requested.isEmpty() ? Fault.tolerated() : EnumSet.copyOf(requested);
    cluster
        .unavailable()
        .forEach((fault, reason) -> {
          String message = "cannot inject " + fault + ": " + reason;
          if (requested.contains(fault)) {
            throw new ParameterException(spec.commandLine(), message);
          }
          if (faults.remove(fault)) {
            report.progress(message);
          }
        });
    return faults;
  }

  private void runRounds(
      StormCluster cluster, Workload workload, IntConsumer rounds, StormReport report) {
    BackgroundLoops callers = workload.start(rate);
    try {
      long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
      awaitService(cluster, workload);
      for (int round = 1; System.nanoTime() < end; round++) {
        report.progress("round " + round + ", " + workload.acknowledged() + " calls acknowledged");
        rounds.accept(round);
        cluster.awaitRecovery();
        awaitService(cluster, workload);
      }
    } finally {
      callers.stop();
    }
  }

  private static void awaitService(StormCluster cluster, Workload workload) {
    long target = workload.acknowledged() + ACKNOWLEDGED_BETWEEN_ROUNDS;
    cluster.await("callers are served", () -> workload.acknowledged() >= target);
  }

  private void check(StormCluster cluster, List<Call> history, StormReport report)
      throws IOException {
    report.progress("checking " + history.size() + " calls");
    Evidence evidence = new EvidenceCollector(cluster, history).collect();
    violations.addAll(Checker.check(history, evidence));
    report.progress(
        String.format(
            Locale.ROOT,
            "checked %d audit records, %d in the topic, %d key versions and %d replicas",
            evidence.trail().size(),
            evidence.topic().size(),
            evidence.material().size(),
            evidence.digests().size()));
    if (!violations.isEmpty()) {
      report.keep(evidence);
    }
  }
}
