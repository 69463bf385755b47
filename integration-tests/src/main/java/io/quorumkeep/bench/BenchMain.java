// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures a cluster of three processes under load from this one. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Starts three nodes on this machine (fsync, TLS for clients and between peers, audit) and",
      "loads them; fails if the log does not hold exactly one audit record per response. Rates",
      "count keys, not calls. Use --warmup 60 or more for reliable results: four JVMs on two",
      "cores need that long to settle."
    })
public final class BenchMain implements Callable<Integer> {
  private static final int FAILED = 1;
  private static final String ETCD = "etcd";
  private static final String VAULT = "vault";
  private static final String VAULT_ROOT = "vault-root";
  private static final Set<Workload> INTERLEAVED =
      Set.of(Workload.RETRIEVE, Workload.CREATE, Workload.MIXED);

  @Mixin private BenchOptions options = new BenchOptions();
  @Spec private CommandSpec spec = CommandSpec.create();
  private @Nullable BenchRunner runner;

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new BenchMain()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Set<Workload> each = new LinkedHashSet<>();
    Set<CryptoWorkload> computed = new LinkedHashSet<>();
    try {
      for (String name : options.workloads) {
        List<CryptoWorkload> named = CryptoWorkload.named(name);
        computed.addAll(named);
        if (named.isEmpty()) {
          each.add(Workload.of(name));
        }
      }
      options.shapes.forEach(name -> shape(name));
      if (allNodes().size() > 1 && options.interleave == 0) {
        throw new IllegalArgumentException("--to takes several with --interleave only");
      }
      checkComparisons(each, computed);
      if (each.contains(Workload.ECHO) && allShapes().contains(CallMode.LIBRARY)) {
        throw new IllegalArgumentException("echo has no shape library: choose a --workload");
      }
      if (options.beside != null && CryptoWorkload.named(options.beside).size() != 1) {
        throw new IllegalArgumentException("--beside takes one workload of the crypto service");
      }
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage());
    }
    runner =
        new BenchRunner(
            new BenchRunner.Settings(
                options.seconds,
                options.warmup,
                options.json,
                options.profile == null ? null : new Profiler(options.profile)),
            spec.commandLine().getOut(),
            spec.commandLine().getErr());
    if (options.peers.contains(ETCD)) {
      each.addAll(List.of(Workload.ETCD_GET, Workload.ETCD_PUT));
    }
    List<Workload> wanted = List.copyOf(each);
    Path directory = Files.createTempDirectory("quorumkeep-bench-");
    boolean good = true;
    try {
      if (options.interleave > 0) {
        return interleaved(directory, withoutEtcd(wanted), List.copyOf(computed)) ? 0 : FAILED;
      }
      for (Workload workload : wanted) {
        if (workload.isEtcd()) {
          good &= etcd(directory.resolve(workload.label()), workload);
        }
      }
      good &= cluster(directory.resolve("cluster"), wanted, List.copyOf(computed));
    } finally {
      remove(directory);
    }
    return good ? 0 : FAILED;
  }

  private void checkComparisons(Set<Workload> each, Set<CryptoWorkload> computed) {
    if (!List.of(ETCD, VAULT, VAULT_ROOT).containsAll(options.peers)
        || options.peers.containsAll(List.of(VAULT, VAULT_ROOT))) {
      throw new IllegalArgumentException("--peer takes etcd, and either vault or vault-root");
    }
    if (options.interleave == 0 && !(options.otherBuilds.isEmpty() && options.against.isEmpty())) {
      throw new IllegalArgumentException("--against and --against-build need --interleave");
    }
    for (Path clone : options.otherBuilds) {
      if (!Files.isDirectory(clone.resolve(ComparedClusters.JARS))) {
        throw new IllegalArgumentException(clone + " is not built: run deploy/bin/demo there");
      }
    }
    boolean overHttp = !allAdapters().isEmpty() || withVault();
    if (overHttp && (options.interleave == 0 || computed.isEmpty())) {
      throw new IllegalArgumentException(
          "--front and --peer vault need --interleave and a workload such as encrypt-64");
    }
    if (options.interleave > 0
        && !(INTERLEAVED.containsAll(each)
            && computed.stream().allMatch(one -> one.encrypts() || one.makesDataKeys()))) {
      throw new IllegalArgumentException(
          "--interleave takes only retrieve, create, mixed, encrypt and data-key");
    }
  }

  private boolean withVault() {
    return options.peers.contains(VAULT) || options.peers.contains(VAULT_ROOT);
  }

  private boolean etcd(Path directory, Workload workload) throws IOException, InterruptedException {
    boolean good = true;
    runner().forgetWarmth();
    try (EtcdCluster etcd = new EtcdCluster(directory);
        LoadTarget target = new EtcdTarget(etcd, workload)) {
      for (int concurrency : options.concurrencies) {
        good &= run(target, workload, CallMode.UNARY, concurrency);
      }
    }
    return good;
  }

  /** Everything side by side, in turn. */
  private boolean interleaved(Path directory, List<Workload> wanted, List<CryptoWorkload> computed)
      throws IOException, InterruptedException {
    ComparedClusters.Loads loads =
        new ComparedClusters.Loads(
            wanted,
            computed,
            allAdapters(),
            allShapes(),
            options.concurrencies,
            options.keys,
            options.warmup);
    try (ComparedClusters contenders = new ComparedClusters(directory, loads)) {
      if (options.peers.contains(ETCD)) {
        contenders.addEtcd();
      }
      if (withVault()) {
        contenders.addVault(options.peers.contains(VAULT_ROOT));
      }
      contenders.addCluster(
          "", clusterOptions(null, options.settings, /* asked= */ false), allNodes());
      if (!options.against.isEmpty()) {
        Map<String, String> other = new LinkedHashMap<>(options.settings);
        other.putAll(options.against);
        contenders.addCluster(
            options.against.toString(),
            clusterOptions(null, other, /* asked= */ false),
            allNodes());
      }
      for (Path clone : options.otherBuilds) {
        contenders.addBuild(
            clone, clusterOptions(null, options.settings, /* asked= */ false), allNodes());
      }
      if (options.kafka != null) {
        contenders.addCluster(
            "kafka",
            clusterOptions(options.kafka, options.settings, /* asked= */ false),
            allNodes());
      }
      return new InterleavedComparison(runner(), options.interleave).run(contenders.all());
    }
  }

  /**
   * How nodes are started.
   *
   * @param asked whether they are asked for more than they tell everybody
   */
  private ClusterOptions clusterOptions(
      @Nullable String brokers, Map<String, String> environment, boolean asked) {
    List<String> flags = new ArrayList<>(ClusterOptions.FULL_SPEED);
    flags.addAll(options.jvm);
    if (asked || options.profile != null) {
      flags.add(Jcmd.JVM_FLAG);
    }
    Map<String, String> all = new LinkedHashMap<>();
    if (brokers != null) {
      // Of its own, since a topic holds the records of one cluster.
      all.put("QUORUMKEEP_AUDIT_KAFKA_TOPIC", "quorumkeep.bench." + UUID.randomUUID());
      all.put("QUORUMKEEP_AUDIT_KAFKA_CREATE_TOPIC_REPLICAS", "1");
      all.put("QUORUMKEEP_AUDIT_KAFKA_CREATE_TOPIC_MIN_IN_SYNC_REPLICAS", "1");
    }
    all.putAll(environment);
    return new ClusterOptions(3, brokers, flags, all);
  }

  private boolean cluster(Path directory, List<Workload> wanted, List<CryptoWorkload> computed)
      throws InterruptedException {
    ClusterOptions started =
        clusterOptions(
            options.kafka, options.settings, /* asked= */ wanted.contains(Workload.RETRIEVE_MANY));
    boolean good = true;
    runner().forgetWarmth();
    try (LocalCluster cluster = LocalCluster.create(directory, started)) {
      BenchRequests requests = new BenchRequests(options.keys, options.many);
      for (CallMode mode : options.shapes.stream().map(BenchMain::shape).toList()) {
        if (wanted.contains(Workload.ECHO)) {
          runner().forgetWarmth();
          try (LoadTarget echo =
              new EchoTarget(cluster, directory.resolve("pki"), requests, mode)) {
            for (int concurrency : options.concurrencies) {
              good &= run(echo, Workload.ECHO, mode, concurrency);
            }
          }
        }
      }
      List<Workload> logged =
          wanted.stream()
              .filter(w -> !w.isEtcd() && w != Workload.ECHO)
              .sorted(Comparator.comparingInt(ManyKeysBench::turn))
              .toList();
      if (!logged.isEmpty() || !computed.isEmpty()) {
        runner().forgetWarmth();
        cluster.start();
        createKeys(cluster, requests, wanted.contains(Workload.RETRIEVE_VERSIONS));
        good &= computed.isEmpty() || computed(cluster, requests, computed);
        good &= logged(cluster, requests, logged);
      }
    }
    return good;
  }

  private void createKeys(LocalCluster cluster, BenchRequests requests, boolean withVersions)
      throws InterruptedException {
    try (ClusterTarget setUp = target(cluster, requests, Workload.CREATE, CallMode.UNARY)) {
      setUp.createKeys(options.keys);
      if (withVersions) {
        setUp.createVersions(options.versions);
      }
    }
  }

  private boolean computed(
      LocalCluster cluster, BenchRequests requests, List<CryptoWorkload> computed)
      throws InterruptedException {
    CryptoBench.Plan plan =
        new CryptoBench.Plan(
            computed,
            allShapes(),
            options.concurrencies,
            options.rounds,
            options.beside == null ? null : CryptoWorkload.named(options.beside).get(0));
    return new CryptoBench(
            runner(), plan, (workload, mode) -> target(cluster, requests, workload, mode))
        .run();
  }

  private boolean logged(LocalCluster cluster, BenchRequests requests, List<Workload> wanted)
      throws InterruptedException {
    boolean good = true;
    ManyKeysBench amongMany =
        new ManyKeysBench(
            runner(),
            new ManyKeysBench.Plan(
                allShapes().get(0),
                options.concurrencies,
                options.warmup,
                options.keys,
                options.many,
                options.due),
            (workload, mode) -> target(cluster, requests, workload, mode));
    for (Workload workload : wanted) {
      if (ManyKeysBench.takes(workload)) {
        good &= amongMany.run(workload);
        continue;
      }
      if (workload == Workload.RETRIEVE_ROLLING) {
        for (int concurrency : options.concurrencies) {
          try (ClusterTarget target = target(cluster, requests, workload, CallMode.LIBRARY)) {
            good &=
                new RollingRestartBench(runner(), cluster, target).run(concurrency, options.warmup);
          }
        }
        continue;
      }
      if (workload == Workload.RETRIEVE_RESTART) {
        RestartBench restarts =
            new RestartBench(
                runner(), cluster, () -> target(cluster, requests, workload, CallMode.UNARY));
        for (int concurrency : options.concurrencies) {
          good &= restarts.run(concurrency, options.warmup);
        }
        continue;
      }
      for (CallMode mode : workload.shapesAmong(allShapes())) {
        for (int concurrency : options.concurrencies) {
          try (ClusterTarget target = target(cluster, requests, workload, mode)) {
            good &= run(target, workload, mode, concurrency);
          }
        }
      }
    }
    return good;
  }

  private List<ClusterTarget.Nodes> allNodes() {
    return options.to.stream()
        .map(name -> ClusterTarget.Nodes.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')))
        .toList();
  }

  private static List<Workload> withoutEtcd(List<Workload> wanted) {
    return wanted.stream().filter(workload -> !workload.isEtcd()).toList();
  }

  private List<HttpApiLogin> allAdapters() {
    return options.adapters.stream().map(HttpApiLogin::of).toList();
  }

  private List<CallMode> allShapes() {
    return options.shapes.stream().map(BenchMain::shape).toList();
  }

  private ClusterTarget target(
      LocalCluster cluster, BenchRequests requests, Workload workload, CallMode mode) {
    return new ClusterTarget(
        cluster, allNodes().get(0), requests, options.versions, workload, mode);
  }

  private BenchRunner runner() {
    return Objects.requireNonNull(runner);
  }

  private boolean run(LoadTarget target, Workload workload, CallMode mode, int concurrency)
      throws InterruptedException {
    return runner().check(runner().run(target, workload.label(), mode, concurrency));
  }

  private static CallMode shape(String name) {
    return CallMode.valueOf(name.toUpperCase(Locale.ROOT));
  }

  static void remove(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
