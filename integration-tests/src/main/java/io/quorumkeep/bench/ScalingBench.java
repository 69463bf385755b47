// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.MembershipDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Measures what a retrieval costs each node, and computes the capacity of larger machines from
 * that.
 */
@Command(
    name = "bench scaling",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Starts three voters and four listeners. Sends all load to one follower, and prints the",
      "CPU time per use of that node, of the leader and of the others, without the JIT compilers.",
      "Repeats that with five and three nodes. Then computes the capacity for 2 to 16 cores a node."
    })
public final class ScalingBench implements Callable<Integer> {
  private static final int VOTERS = 3;
  private static final List<Integer> SIZES = List.of(7, 5, 3);
  private static final List<Integer> CORES = List.of(2, 4, 8, 16);
  private static final List<CallMode> SHAPES = List.of(CallMode.LIBRARY, CallMode.UNARY);
  private static final int CALLERS = 256;
  private static final int KEYS = 1_000;
  private static final double LEAD_SECONDS = 2;

  @Option(names = "--seconds", description = "Length of each run. Default: ${DEFAULT-VALUE}.")
  private double seconds = 10;

  @Option(
      names = "--warmup",
      description = "Seconds of load before the first run. Default: ${DEFAULT-VALUE}.")
  private double warmup = 200;

  @Spec private CommandSpec spec = CommandSpec.create();

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new ScalingBench()).execute(arguments));
  }

  /**
   * CPU time per use, in microseconds.
   *
   * @param other the mean of the nodes that neither serve nor lead
   * @param apply the mean of their busiest threads
   */
  record Cost(
      CallMode shape, int nodes, double serving, double leader, double other, double apply) {
    /** With equal shares of the callers, the leader is the busiest node. */
    double leaderLimit(int cores) {
      return cores * 1e6 / (leader + Math.max(0, serving - other) / nodes);
    }

    double applyLimit() {
      return 1e6 / apply;
    }

    String capacity(int cores) {
      return String.format(
          Locale.ROOT,
          "%d cores %.0f/s (%s)",
          cores,
          Math.min(leaderLimit(cores), applyLimit()),
          leaderLimit(cores) < applyLimit() ? "leader" : "apply");
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("quorumkeep-bench-");
    ClusterOptions options = new ClusterOptions(VOTERS, null, ClusterOptions.FULL_SPEED, Map.of());
    try (LocalCluster cluster = LocalCluster.create(directory, options).start();
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, Duration.ofMinutes(1))) {
      MembershipDriver members = new MembershipDriver(cluster, admin.admin());
      BenchRequests requests = new BenchRequests(KEYS, KEYS);
      try (ClusterTarget setUp =
          new ClusterTarget(
              cluster, ClusterTarget.Nodes.ALL, requests, 1, Workload.CREATE, CallMode.UNARY)) {
        setUp.createKeys(KEYS);
      }
      while (cluster.nodes().size() < SIZES.get(0)) {
        members.addListener(cluster.addNode(options));
        say(cluster.nodes().size() + " nodes run");
      }
      for (CallMode shape : SHAPES) {
        say(shape.label() + " warms up");
        var unused = measure(cluster, requests, shape, warmup / SHAPES.size());
      }
      for (int size : SIZES) {
        cluster.nodes().stream().skip(size).filter(NodeProcess::isAlive).forEach(members::remove);
        for (CallMode shape : SHAPES) {
          print(measure(cluster, requests, shape, seconds));
        }
      }
      return 0;
    } finally {
      BenchMain.remove(directory);
    }
  }

  private static Cost measure(
      LocalCluster cluster, BenchRequests requests, CallMode shape, double seconds)
      throws InterruptedException {
    NodeProcess leader = cluster.leader();
    NodeProcess serving = ClusterTarget.Nodes.FOLLOWER.of(cluster).get(0);
    Map<NodeProcess, Map<String, Double>> threads = new LinkedHashMap<>();
    try (ClusterTarget target =
        new ClusterTarget(
            cluster, ClusterTarget.Nodes.FOLLOWER, requests, 1, Workload.RETRIEVE, shape)) {
      LoadGenerator load = new LoadGenerator(target, CALLERS);
      load.start();
      var unused = load.measure(LEAD_SECONDS);
      long answersBefore = load.answers();
      cluster.nodes().stream()
          .filter(NodeProcess::isAlive)
          .forEach(node -> threads.put(node, ProcFsStats.threadSeconds(node.pid())));
      unused = load.measure(seconds);
      threads.replaceAll((node, before) -> since(before, node));
      double micros = 1e6 / (load.answers() - answersBefore);
      load.stop();
      if (!leader.equals(cluster.leader())) {
        throw new IllegalStateException("the leader changed during a run");
      }
      List<Map<String, Double>> others = new ArrayList<>();
      threads.forEach(
          (node, used) -> {
            if (!node.equals(leader) && !node.equals(serving)) {
              others.add(used);
            }
          });
      return new Cost(
          shape,
          threads.size(),
          micros * sum(threads.getOrDefault(serving, Map.of())),
          micros * sum(threads.getOrDefault(leader, Map.of())),
          micros * others.stream().mapToDouble(ScalingBench::sum).average().orElseThrow(),
          micros
              * others.stream()
                  .mapToDouble(used -> Collections.max(used.values()))
                  .average()
                  .orElseThrow());
    }
  }

  private static Map<String, Double> since(Map<String, Double> before, NodeProcess node) {
    Map<String, Double> used = ProcFsStats.threadSeconds(node.pid());
    used.keySet().removeIf(thread -> thread.contains("CompilerThre"));
    used.replaceAll((thread, total) -> total - before.getOrDefault(thread, 0.0));
    return used;
  }

  private static double sum(Map<String, Double> threads) {
    return threads.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  private void print(Cost cost) {
    say(
        String.format(
            Locale.ROOT,
            "%s, %d nodes: cpu us per use: serving %.1f, leader %.1f, other %.1f, apply %.1f",
            cost.shape().label(),
            cost.nodes(),
            cost.serving(),
            cost.leader(),
            cost.other(),
            cost.apply()));
    say("  computed: " + String.join(", ", CORES.stream().map(cost::capacity).toList()));
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }
}
