// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.raft.local.Ports;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures what it costs to start a node and a command of a Debian package. */
@Command(
    name = "bench start",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures the CPU time of a packaged node until it is ready, and that of \"key create\".",
      "Each round starts a new cluster of one. JAVA_HOME chooses the Java. It needs no root."
    })
public final class StartBench implements Callable<Integer> {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final int PROBE_MS = 10_000;
  private static final double TICKS_PER_SECOND = 100;

  // Where user and system time are in /proc/PID/stat, counted from the field after the name.
  private static final int OWN = 11;
  private static final int OF_CHILDREN = 13;

  @Parameters(paramLabel = "DEB", description = "The package, as deploy/bin/deb makes it.")
  private Path deb = Path.of("");

  @Option(names = "--against", paramLabel = "DEB", description = "Takes turns with this package.")
  private @Nullable Path against;

  @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
  private int rounds = 5;

  @Spec private CommandSpec spec = CommandSpec.create();

  /** One round of one package, in seconds. */
  private record Round(double nodeCpu, double nodeWall, double commandCpu) {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new StartBench()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Path> debs = against == null ? List.of(deb) : List.of(deb, against);
    if (rounds < 1 || !debs.stream().allMatch(Files::isRegularFile)) {
      throw new ParameterException(
          spec.commandLine(), "each DEB must be a file, and --rounds at least 1");
    }
    // /tmp may be in memory, where a node refuses to keep its data.
    Path directory = Files.createTempDirectory(Path.of("/var/tmp"), "quorumkeep-start-");
    try {
      List<List<Round>> results = takeTurns(debs, directory);
      report("CPU seconds of a node until ready", results, Round::nodeCpu);
      report("wall seconds of a node until ready", results, Round::nodeWall);
      report("CPU seconds of \"key create\"", results, Round::commandCpu);
      return 0;
    } finally {
      LocalCluster.delete(directory);
    }
  }

  private List<List<Round>> takeTurns(List<Path> debs, Path directory)
      throws IOException, InterruptedException {
    int port = Ports.consecutive(3);
    List<UnpackedPackage> packages = new ArrayList<>();
    List<List<Round>> results = new ArrayList<>();
    for (Path file : debs) {
      long begin = System.nanoTime();
      UnpackedPackage unpacked =
          UnpackedPackage.install(file, directory.resolve("package-" + packages.size()));
      say("installed " + file + " in " + Math.round(secondsSince(begin)) + " s");
      unpacked.run("init", "--directory=cluster", "--nodes=1", "--port=" + port);
      packages.add(unpacked);
      results.add(new ArrayList<>());
    }
    for (int round = 0; round < rounds; round++) {
      for (int turn = 0; turn < packages.size(); turn++) {
        int next = (round + turn) % packages.size();
        results.get(next).add(measure(packages.get(next), port));
      }
    }
    return results;
  }

  private static Round measure(UnpackedPackage unpacked, int port)
      throws IOException, InterruptedException {
    LocalCluster.delete(unpacked.root().resolve("cluster/data"));
    long begin = System.nanoTime();
    Process node = unpacked.start("server", "--config=cluster/node-1.yaml");
    try {
      Await.until("the node is ready", START_TIMEOUT, () -> !node.isAlive() || isReady(port + 2));
      if (!node.isAlive()) {
        throw new IllegalStateException("the node ended:\n" + Files.readString(unpacked.log()));
      }
      double cpu = cpuSeconds(node.pid(), OWN) + cpuSeconds(node.pid(), OF_CHILDREN);
      double wall = secondsSince(begin);
      long self = ProcessHandle.current().pid();
      double before = cpuSeconds(self, OF_CHILDREN);
      unpacked.run(
          "key",
          "create",
          "bench/start",
          "--timeout=1m",
          "--nodes=127.0.0.1:" + port,
          "--ca=cluster/pki/client-ca.pem",
          "--cert=cluster/pki/clients/admin.pem",
          "--key=cluster/pki/clients/admin.key");
      return new Round(cpu, wall, cpuSeconds(self, OF_CHILDREN) - before);
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  private static boolean isReady(int port) {
    try {
      URI page = URI.create("http://127.0.0.1:" + port + "/readyz");
      HttpURLConnection probe = (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
      probe.setReadTimeout(PROBE_MS);
      try {
        return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
      } finally {
        probe.disconnect();
      }
    } catch (IOException e) {
      return false;
    }
  }

  private static double cpuSeconds(long pid, int field) throws IOException {
    String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Arrays.stream(fields, field, field + 2).mapToDouble(Double::parseDouble).sum()
        / TICKS_PER_SECOND;
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private void report(String what, List<List<Round>> results, ToDoubleFunction<Round> figure) {
    List<Double> ours = results.get(0).stream().map(figure::applyAsDouble).toList();
    String line = what + ": " + spread(ours);
    if (results.size() > 1) {
      List<Double> theirs = results.get(1).stream().map(figure::applyAsDouble).toList();
      List<Double> ratios =
          IntStream.range(0, rounds).mapToObj(i -> ours.get(i) / theirs.get(i)).toList();
      line += ", against " + spread(theirs) + ", ratio " + spread(ratios);
    }
    say(line);
  }

  private static String spread(List<Double> values) {
    return String.format(
        Locale.ROOT,
        "%.2f (%.2f to %.2f)",
        Median.of(values),
        Collections.min(values),
        Collections.max(values));
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
  }
}
