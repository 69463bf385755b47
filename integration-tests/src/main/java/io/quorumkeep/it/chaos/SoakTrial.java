// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.audit.AuditTopic;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.IOException;
import java.io.PrintWriter;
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
import java.util.function.ToLongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A soak test: how a node behaves over hours. */
@Command(
    name = "age",
    mixinStandardHelpOptions = true,
    description = {
      "Runs a soak test: keys are used, rotated, destroyed and erased, audit"
          + " records go to Kafka and expire, and a fourth member joins and leaves.",
      "Plots the memory, threads, open files and disk of each node, and exits with 1 if one of them"
          + " still grows in the last third of the time."
    })
final class SoakTrial implements Callable<Integer> {
  private static final int USUAL_MINUTES = 60;
  private static final int SAMPLES = 60;
  private static final int SAMPLES_FOR_EACH_VISIT = 4;
  private static final String KEY = "namespaces/pay/keys/card";
  private static final Duration REST = Duration.ofMillis(100);

  private static final int RETAINED_RECORDS = 100_000;
  private static final int KEYS_PER_CALL = 250;

  private static final Map<String, String> SHORT_MEMORY =
      Map.of(
          "QUORUMKEEP_AUDIT_RETENTION_MAX_RECORDS",
          Integer.toString(RETAINED_RECORDS),
          "QUORUMKEEP_RAFT_SNAPSHOT_THRESHOLD",
          "2000");

  /** All of the heap is collected every few seconds, or garbage would hide what stays. */
  private static final List<String> WITHOUT_GARBAGE =
      List.of(
          "-XX:-UseParallelGC",
          "-XX:+UseG1GC",
          "-XX:G1PeriodicGCInterval=5000",
          "-XX:-G1PeriodicGCInvokesConcurrent");

  private static final long MIB = 1 << 20;
  private static final List<Figure> FIGURES =
      List.of(
          new Figure("heap, MiB", vitals -> vitals.heap() / MIB, 50),
          new Figure("memory, MiB", vitals -> vitals.resident() / MIB, 50),
          new Figure("threads", ProcessStats::threads, 10),
          new Figure("open files", ProcessStats::files, 20),
          new Figure("disk, MiB", vitals -> vitals.disk() / MIB, 50));

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "How long. Default: ${DEFAULT-VALUE}")
  private int minutes = USUAL_MINUTES;

  @Spec private CommandSpec spec = CommandSpec.create();

  /**
   * What is drawn.
   *
   * @param slack a difference that means nothing
   */
  private record Figure(String name, ToLongFunction<ProcessStats> of, long slack) {}

  @Override
  public Integer call() throws IOException {
    Path directory = Files.createTempDirectory("quorumkeep-age-");
    Map<String, List<ProcessStats>> lives;
    try (KafkaBroker broker = KafkaBroker.start(directory.resolve("kafka"))) {
      broker.createTopic(AuditTopic.DEFAULT_NAME);
      ClusterOptions options =
          new ClusterOptions(3, broker.bootstrapServers(), WITHOUT_GARBAGE, SHORT_MEMORY);
      try (LocalCluster cluster =
          LocalCluster.create(directory.resolve("cluster"), options).start()) {
        List<NodeProcess> residents = cluster.nodes();
        NodeProcess visitor = cluster.addNode(options);
        lives = live(cluster, residents, visitor);
      }
    } catch (RuntimeException | AssertionError e) {
      spec.commandLine().getErr().println("what the nodes wrote is in " + directory);
      throw e;
    }
    LocalCluster.delete(directory);
    return draw(lives) ? 0 : 1;
  }

  private Map<String, List<ProcessStats>> live(
      LocalCluster cluster, List<NodeProcess> residents, NodeProcess visitor) {
    PrintWriter news = spec.commandLine().getErr();
    Map<String, List<ProcessStats>> lives = new LinkedHashMap<>();
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      client.admin().createKey(CommonRequests.createKey(KEY));
      fillTrail(client);
      MembershipDriver drill = new MembershipDriver(cluster, client.admin());
      try (RetrievalLoad traffic =
              RetrievalLoad.trickle(List.of(client, client, client, client), List.of(KEY), REST);
          KeyLifecycleLoad keys = KeyLifecycleLoad.start(cluster, client)) {
        for (int sample = 1; sample <= SAMPLES; sample++) {
          long next = System.nanoTime() + Duration.ofMinutes(minutes).toNanos() / SAMPLES;
          if (sample % SAMPLES_FOR_EACH_VISIT == 0) {
            visit(drill, visitor);
          }
          Await.pause(Duration.ofNanos(Math.max(0, next - System.nanoTime())));
          for (NodeProcess node : residents) {
            lives
                .computeIfAbsent(node.name(), name -> new ArrayList<>())
                .add(ProcessStats.of(node));
          }
          news.printf(Locale.ROOT, "%d/%d: %d releases%n", sample, SAMPLES, traffic.released());
          news.flush();
        }
        keys.stop();
        traffic.stop();
        ChaosInvariants.require(traffic.refusals().isEmpty(), "refused: " + traffic.refusals());
        ChaosInvariants.replicasAreEqual(cluster);
      }
    }
    return lives;
  }

  /** From then on, an old record expires for each new one. */
  private static void fillTrail(QuorumkeepClient client) {
    for (int records = 0; records < RETAINED_RECORDS; records += KEYS_PER_CALL) {
      client
          .retrieveAll(Collections.nCopies(KEYS_PER_CALL, KEY))
          .forEach(result -> result.orElseThrow().close());
    }
  }

  /** Comes in with an empty disk, or leaves. */
  private static void visit(MembershipDriver drill, NodeProcess visitor) {
    if (visitor.isAlive()) {
      drill.remove(visitor);
    } else {
      visitor.loseDisk();
      drill.add(visitor);
    }
  }

  /** Returns whether all came to rest. */
  private boolean draw(Map<String, List<ProcessStats>> lives) {
    boolean isAtRest = true;
    for (Figure figure : FIGURES) {
      for (Map.Entry<String, List<ProcessStats>> life : lives.entrySet()) {
        TimeSeries curve =
            new TimeSeries(life.getValue().stream().map(figure.of()::applyAsLong).toList());
        boolean rests = curve.isAtRest(figure.slack());
        isAtRest &= rests;
        spec.commandLine()
            .getOut()
            .printf(
                Locale.ROOT,
                "%-12s %s %s %d to %d, by thirds %s%s%n",
                figure.name(),
                life.getKey(),
                curve.drawn(),
                curve.lowest(),
                curve.highest(),
                curve.peaksOfThirds(),
                rests ? "" : ": STILL GROWS");
      }
    }
    return isAtRest;
  }
}
