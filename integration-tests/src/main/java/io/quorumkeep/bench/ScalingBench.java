// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.dev.cluster.ClusterOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures how much capacity three listeners add to three voters. */
@Command(
    name = "bench scaling",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Starts a cluster of three voters, and one of three voters and three listeners. Warms both",
      "up, gives each node the same CPU quota, and loads them in turns. Capacity is the",
      "highest open-loop rate with no failure and a p99 below 250 ms; NaN needs more --rounds.",
      "Fails if responses lack audit records. Needs root, for cgroups.",
      "If a turn leaves no idle time, six nodes and the load do not fit: lower --cores.",
      "On two cores it takes about 45 minutes."
    })
public final class ScalingBench implements Callable<Integer> {
  private static final int VOTERS = 3;
  private static final int LISTENERS = 3;

  @Option(
      names = "--workload",
      split = ",",
      defaultValue = "retrieve,library,vault,sign",
      paramLabel = "NAME",
      description =
          "sign: RSA-3072. vault: encrypt 4 KiB over the Vault API. retrieve: one gRPC call each."
              + " library: retrieve with the Java client. Default: all.")
  private List<ScalingWorkload> workloads = new ArrayList<>();

  @Option(names = "--cores", description = "The quota of each node. Default: ${DEFAULT-VALUE}.")
  private double cores = 0.2;

  @Option(
      names = "--rounds",
      description = "Turns of each cluster and workload. Default: ${DEFAULT-VALUE}.")
  private int rounds = 10;

  @Option(names = "--seconds", description = "Length of a turn. Default: ${DEFAULT-VALUE}.")
  private double seconds = 5;

  @Option(
      names = "--warmup",
      description =
          "Most seconds of warm-up, for each workload and node. Default: ${DEFAULT-VALUE}.")
  private double warmup = 25;

  @Option(
      names = "--profile",
      paramLabel = "FOLDER",
      description =
          "Add a turn that writes flame graphs of the six nodes' leader and of a follower.")
  private @Nullable Path profile;

  @Option(names = "--round-robin", description = "Ignore /preferred, as a Kubernetes Service does.")
  private boolean isRoundRobin;

  @Option(
      names = "--against-build",
      paramLabel = "CLONE",
      description = "Add three voters that run the build of this clone.")
  private @Nullable Path otherBuild;

  @Spec private CommandSpec spec = CommandSpec.create();

  private final List<String> summary = new ArrayList<>();
  private boolean isAudited = true;

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new ScalingBench())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkOptions();

    List<String> flags = new ArrayList<>(ClusterOptions.FULL_SPEED);
    flags.add(Jcmd.JVM_FLAG);
    // At their usual priority, the compilers would get no CPU time during the warm-up.
    flags.add("-XX:CompilerThreadPriority=0");
    ClusterOptions options = new ClusterOptions(VOTERS, null, flags, Map.of());
    Path directory = Files.createTempDirectory("quorumkeep-bench-");
    try (ScalingCluster small = new ScalingCluster(directory.resolve("small"), options);
        ScalingCluster large = new ScalingCluster(directory.resolve("large"), options);
        ScalingCluster other = new ScalingCluster(directory.resolve("other"), options)) {
      if (otherBuild != null) {
        other.install(otherBuild);
        other.start(0);
      }
      small.start(0);
      large.start(LISTENERS);
      say("the leaders are " + small.leader() + " of three, and " + large.leader() + " of six");
      for (ScalingWorkload workload : workloads) {
        compare(workload, small, large, other);
      }
      summary.forEach(this::say);
      return isAudited ? 0 : 1;
    } finally {
      BenchMain.remove(directory);
    }
  }

  private void checkOptions() {
    if (rounds < 1 || seconds <= 0 || warmup < 0) {
      throw new ParameterException(
          spec.commandLine(), "--rounds and --seconds must be positive, and --warmup not negative");
    }
    if (otherBuild != null && !Files.isDirectory(otherBuild.resolve(ComparedClusters.JARS))) {
      throw new ParameterException(spec.commandLine(), "build " + otherBuild + " first");
    }
    if (!CpuQuota.isAvailable()) {
      throw new ParameterException(
          spec.commandLine(), "CPU quotas need root, and writable cgroups");
    }
    if (cores <= 0 || cores * (VOTERS + LISTENERS) >= Runtime.getRuntime().availableProcessors()) {
      throw new ParameterException(
          spec.commandLine(), "choose --cores so that six nodes and the load fit on this machine");
    }
  }

  private void compare(
      ScalingWorkload workload, ScalingCluster small, ScalingCluster large, ScalingCluster other)
      throws IOException, InterruptedException {
    ClusterTarget.Nodes to =
        isRoundRobin || !workload.followsPreference()
            ? ClusterTarget.Nodes.ALL
            : ClusterTarget.Nodes.PREFERRED;
    try (ScalingLoad three = new ScalingLoad("3 nodes", small, workload, to, this::say);
        ScalingLoad six = new ScalingLoad("6 nodes", large, workload, to, this::say);
        ScalingLoad older =
            otherBuild == null
                ? null
                : new ScalingLoad("other build", other, workload, to, this::say)) {
      List<ScalingLoad> loads = older == null ? List.of(six, three) : List.of(six, three, older);
      for (ScalingLoad load : loads) {
        load.warmUp(warmup);
      }
      for (ScalingLoad load : loads) {
        load.endWarmUp(cores);
      }
      for (int turn = 0; turn < rounds * loads.size(); turn++) {
        loads.get(turn % loads.size()).measure(seconds);
      }
      if (profile != null) {
        six.profile(new Profiler(profile), workload.label(), seconds);
      }
      for (ScalingLoad load : loads) {
        isAudited &= load.check();
      }
      summarize(workload.label() + ", six nodes beside three", six, three);
      if (older != null) {
        summarize(workload.label() + ", three nodes beside the other build", three, older);
      }
    }
  }

  private void summarize(String what, ScalingLoad one, ScalingLoad other) {
    summary.add(
        String.format(
            Locale.ROOT,
            "%s: %.0f/s and %.0f/s, ratio %.2f",
            what,
            one.capacity(),
            other.capacity(),
            one.capacity() / other.capacity()));
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }
}
