// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.dev.cluster.AotCacheTraining;
import io.quorumkeep.dev.cluster.CdsArchive;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Trains Java's cache of a node with the workloads that have to be fast. */
@Command(
    name = "train",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Profiles a node under load on Java 25 or later, and writes an AOT cache. Nodes",
      "of this clone then start with less work, until the next build. JAVA_HOME chooses the Java."
    })
public final class TrainMain implements Callable<Integer> {
  private static final int FAILED = 1;
  private static final int FIRST_JAVA = 25;
  private static final int KEYS = 200;
  private static final int CONCURRENCY = 64;

  /** Java notes how a method behaves only after some thousand calls. */
  private static final int CALLS = 6_000;

  private static final double POLL_SECONDS = 0.1;
  private static final int MOST_LOOKS = 600;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Where the cache goes. Default: where the nodes of this clone find it.")
  private Path out = CdsArchive.trainedCache();

  @Option(
      names = "--class-path",
      paramLabel = "JARS",
      description = "The node's class path. Default: the jars of this clone.")
  private String classPath = CdsArchive.classPath();

  @Option(names = "--jvm", paramLabel = "FLAG", description = "An extra JVM flag for the node.")
  private List<String> jvm = new ArrayList<>();

  @Spec private CommandSpec spec = CommandSpec.create();

  private final BenchRequests requests = new BenchRequests(KEYS, KEYS);

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new TrainMain()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (Runtime.version().feature() < FIRST_JAVA) {
      say("error: only Java " + FIRST_JAVA + " or later can be trained. Set JAVA_HOME to one");
      return FAILED;
    }
    say("starting two nodes …");
    new AotCacheTraining(classPath, jvm, TrainMain::writeFlags).run(out, this::teach);
    say(out + ": " + (Files.size(out) >> 20) + " MiB");
    return 0;
  }

  private static List<String> writeFlags(Path cache) {
    List<String> flags = new ArrayList<>(ClusterOptions.FULL_SPEED);
    flags.add("-XX:AOTCacheOutput=" + cache);
    // No machine code goes into the cache, because another CPU may not be able to run it.
    flags.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"));
    return flags;
  }

  /** Java will favour what it sees most, so single retrievals and encryptions get most calls. */
  private void teach(LocalCluster cluster, boolean leads) throws InterruptedException {
    say("training a " + (leads ? "leader" : "follower") + " …");
    ClusterTarget.Nodes to = leads ? ClusterTarget.Nodes.LEADER : ClusterTarget.Nodes.ALL;
    try (ClusterTarget target = target(cluster, to, Workload.CREATE, CallMode.UNARY)) {
      if (leads) {
        load(target, CONCURRENCY, CALLS / 2);
      } else {
        target.createKeys(KEYS);
      }
    }
    try (ClusterTarget target = target(cluster, to, Workload.RETRIEVE, CallMode.UNARY)) {
      load(target, CONCURRENCY, leads ? 3 * CALLS : CALLS);
      if (!leads) {
        return;
      }
      // With few callers, the work for each log entry comes up often enough.
      load(target, 1, CALLS / 10);
      for (String name : List.of("encrypt-64", "decrypt-64", "data-key")) {
        target.compute(CryptoWorkload.named(name).get(0), CallMode.UNARY);
        load(target, CONCURRENCY, CALLS);
      }
    }
    for (CallMode mode : List.of(CallMode.BATCH10, CallMode.STREAM)) {
      try (ClusterTarget target = target(cluster, to, Workload.RETRIEVE, mode)) {
        load(target, CONCURRENCY, CALLS);
      }
    }
    say("writing the cache …");
  }

  private ClusterTarget target(
      LocalCluster cluster, ClusterTarget.Nodes to, Workload workload, CallMode mode) {
    return new ClusterTarget(cluster, to, requests, 1, workload, mode);
  }

  /** It counts responses and not seconds, so that a busy machine makes as good a cache. */
  private static void load(LoadTarget target, int concurrency, int answers)
      throws InterruptedException {
    LoadGenerator load = new LoadGenerator(target, concurrency);
    load.start();
    for (int look = 0; look < MOST_LOOKS && load.answers() < answers; look++) {
      var unused = load.measure(POLL_SECONDS);
    }
    load.stop();
    if (load.answers() == 0) {
      throw new IllegalStateException("no request was answered: " + target.errors());
    }
  }

  private void say(String line) {
    spec.commandLine().getErr().println(line);
  }
}
