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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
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
  private static final Set<Workload> INTERLEAVED =
      Set.of(Workload.RETRIEVE, Workload.CREATE, Workload.MIXED);

  @Option(
      names = "--workload",
      split = ",",
      defaultValue = "echo,retrieve,create,mixed",
      paramLabel = "NAME",
      description =
          "echo, retrieve, retrieve-versions, retrieve-many, retrieve-erase, retrieve-due,"
              + " retrieve-restart, create, mixed, etcd-get, etcd-put. Of the crypto service:"
              + " encrypt-64, encrypt-4k, encrypt-64k, the same with decrypt, data-key, and sign"
              + " and verify for each kind of key, such as sign-ml-dsa-65. A prefix such as sign"
              + " selects all that match, and crypto selects the whole service. Default:"
              + " ${DEFAULT-VALUE}.")
  private List<String> workloads = new ArrayList<>();

  @Option(
      names = "--shape",
      split = ",",
      defaultValue = "unary",
      paramLabel = "NAME",
      description =
          "unary, batch10, batch64, batch100, stream; for echo, retrieve and the crypto"
              + " service, which has no streams. Default: ${DEFAULT-VALUE}.")
  private List<String> shapes = new ArrayList<>();

  @Option(
      names = "--concurrency",
      split = ",",
      defaultValue = "1,64,256,1024",
      paramLabel = "N",
      description = "Calls (on a stream: messages) under way. Default: ${DEFAULT-VALUE}.")
  private List<Integer> concurrencies = new ArrayList<>();

  @Option(
      names = "--seconds",
      defaultValue = "10",
      description = "How long to measure each run. Default: ${DEFAULT-VALUE}.")
  private double seconds = 10;

  @Option(
      names = "--warmup",
      defaultValue = "30",
      description =
          "Seconds of load before the first run of a process group; each further run gets a fifth"
              + " of it. Default: ${DEFAULT-VALUE}.")
  private double warmup = 30;

  @Option(
      names = "--keys",
      defaultValue = "1000",
      description = "Keys that are retrieved in turn. Default: ${DEFAULT-VALUE}.")
  private int keys = 1000;

  @Option(
      names = "--versions",
      defaultValue = "10000",
      description = "Versions of the key of retrieve-versions. Default: ${DEFAULT-VALUE}.")
  private int versions = 10_000;

  @Option(
      names = "--many",
      defaultValue = "1000000",
      description =
          "All keys of retrieve-many, which is measured in turn with retrieve of --keys and tells"
              + " what they cost; and of retrieve-erase. Default: ${DEFAULT-VALUE}.")
  private int many = 1_000_000;

  @Option(
      names = "--due",
      defaultValue = "10000",
      description =
          "Keys that are rotated at once in retrieve-due, which is measured before and then while"
              + " they are. Default: ${DEFAULT-VALUE}.")
  private int due = 10_000;

  @Option(
      names = "--to",
      split = ",",
      defaultValue = "all",
      paramLabel = "NODES",
      description =
          "all: round robin over the nodes; leader: the leader only. With --interleave also both."
              + " Default: ${DEFAULT-VALUE}.")
  private List<String> to = new ArrayList<>();

  @Option(
      names = "--peer",
      paramLabel = "NAME",
      description = {
        "etcd: also measure three members of Debian's etcd-server (etcd-get and etcd-put).",
        "vault, with --interleave: also measure encrypt and data-key on three servers of the"
            + " program vault, with Raft, TLS and an audit file."
      })
  private @Nullable String peer;

  @Option(
      names = "--front",
      split = ",",
      paramLabel = "NAME",
      description =
          "json, vault, aws. With --interleave: also call these APIs for encrypt and data-key, in"
              + " the shapes that each supports, with one connection per in-flight call.")
  private List<String> adapters = new ArrayList<>();

  @Option(
      names = "--kafka",
      paramLabel = "HOST:PORT",
      description = "Publish audit records to the topic there instead of to a file.")
  private @Nullable String kafka;

  @Option(names = "--jvm", paramLabel = "FLAG", description = "An extra JVM flag for the nodes.")
  private List<String> jvm = new ArrayList<>();

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description = "Node configuration variables, such as QUORUMKEEP_LIMITS_….")
  private Map<String, String> settings = new LinkedHashMap<>();

  @Option(
      names = "--interleave",
      paramLabel = "ROUNDS",
      description = {
        "Measure everything in turn, for this many rounds, and print the median ratios",
        "with their spread. What is compared runs side by side: a --peer, each --front, a cluster",
        "with another setting with --against, one that publishes to Kafka with --kafka."
      })
  private int interleave;

  @Option(
      names = "--against",
      paramLabel = "NAME=VALUE",
      description = "With --interleave: as --set, for a second cluster that is compared.")
  private Map<String, String> against = new LinkedHashMap<>();

  @Option(
      names = "--against-build",
      paramLabel = "CLONE",
      description = "With --interleave: compare with the nodes of another clone that is built.")
  private List<Path> otherBuilds = new ArrayList<>();

  @Option(
      names = "--profile",
      paramLabel = "FOLDER",
      description = "Write flame graphs of the leader and of a follower there, for each run.")
  private @Nullable Path profile;

  @Option(
      names = "--rounds",
      defaultValue = "1",
      description = "Number of rounds for each crypto workload. Default: ${DEFAULT-VALUE}.")
  private int rounds = 1;

  @Option(
      names = "--beside",
      paramLabel = "NAME",
      description =
          "A crypto workload to run in the background, such as sign-rsa-3072:"
              + " shows how much it slows the others.")
  private @Nullable String beside;

  @Option(names = "--json", description = "Print one JSON object per line instead of a table.")
  private boolean json;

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
      for (String name : workloads) {
        List<CryptoWorkload> named = CryptoWorkload.named(name);
        computed.addAll(named);
        if (named.isEmpty()) {
          each.add(Workload.of(name));
        }
      }
      shapes.forEach(name -> shape(name));
      if (allNodes().size() > 1 && interleave == 0) {
        throw new IllegalArgumentException("--to takes both with --interleave only");
      }
      checkComparisons(each, computed);
      if (beside != null && CryptoWorkload.named(beside).size() != 1) {
        throw new IllegalArgumentException("--beside takes one workload of the crypto service");
      }
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage());
    }
    runner =
        new BenchRunner(
            new BenchRunner.Settings(
                seconds, warmup, json, profile == null ? null : new Profiler(profile)),
            spec.commandLine().getOut(),
            spec.commandLine().getErr());
    if (ETCD.equals(peer)) {
      each.addAll(List.of(Workload.ETCD_GET, Workload.ETCD_PUT));
    }
    List<Workload> wanted = List.copyOf(each);
    Path directory = Files.createTempDirectory("quorumkeep-bench-");
    boolean good = true;
    try {
      if (interleave > 0) {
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
    if (peer != null && !peer.equals(ETCD) && !peer.equals(VAULT)) {
      throw new IllegalArgumentException("--peer takes etcd or vault");
    }
    if (interleave == 0 && !(otherBuilds.isEmpty() && against.isEmpty())) {
      throw new IllegalArgumentException("--against and --against-build need --interleave");
    }
    for (Path clone : otherBuilds) {
      if (!Files.isDirectory(clone.resolve(ComparedClusters.JARS))) {
        throw new IllegalArgumentException(clone + " is not built: run deploy/bin/demo there");
      }
    }
    boolean overHttp = !allAdapters().isEmpty() || VAULT.equals(peer);
    if (overHttp && (interleave == 0 || computed.isEmpty())) {
      throw new IllegalArgumentException(
          "--front and --peer vault need --interleave and a workload such as encrypt-64");
    }
    if (interleave > 0
        && !(INTERLEAVED.containsAll(each)
            && computed.stream().allMatch(one -> one.encrypts() || one.makesDataKeys()))) {
      throw new IllegalArgumentException(
          "--interleave takes only retrieve, create, mixed, encrypt and data-key");
    }
  }

  private boolean etcd(Path directory, Workload workload) throws IOException, InterruptedException {
    boolean good = true;
    runner().forgetWarmth();
    try (EtcdCluster etcd = new EtcdCluster(directory);
        LoadTarget target = new EtcdTarget(etcd, workload)) {
      for (int concurrency : concurrencies) {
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
            wanted, computed, allAdapters(), allShapes(), concurrencies, keys, warmup);
    try (ComparedClusters contenders = new ComparedClusters(directory, loads)) {
      if (ETCD.equals(peer)) {
        contenders.addEtcd();
      } else if (VAULT.equals(peer)) {
        contenders.addVault();
      }
      contenders.addCluster("", options(null, settings, /* asked= */ false), allNodes());
      if (!against.isEmpty()) {
        Map<String, String> other = new LinkedHashMap<>(settings);
        other.putAll(against);
        contenders.addCluster(
            against.toString(), options(null, other, /* asked= */ false), allNodes());
      }
      for (Path clone : otherBuilds) {
        contenders.addBuild(clone, options(null, settings, /* asked= */ false), allNodes());
      }
      if (kafka != null) {
        contenders.addCluster("kafka", options(kafka, settings, /* asked= */ false), allNodes());
      }
      return new InterleavedComparison(runner(), interleave).run(contenders.all());
    }
  }

  /**
   * How nodes are started.
   *
   * @param asked whether they are asked for more than they tell everybody
   */
  private ClusterOptions options(
      @Nullable String brokers, Map<String, String> environment, boolean asked) {
    List<String> flags = new ArrayList<>(ClusterOptions.FULL_SPEED);
    flags.addAll(jvm);
    if (asked || profile != null) {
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
    ClusterOptions options =
        options(kafka, settings, /* asked= */ wanted.contains(Workload.RETRIEVE_MANY));
    boolean good = true;
    runner().forgetWarmth();
    try (LocalCluster cluster = LocalCluster.create(directory, options)) {
      BenchRequests requests = new BenchRequests(keys, many);
      for (CallMode mode : shapes.stream().map(BenchMain::shape).toList()) {
        if (wanted.contains(Workload.ECHO)) {
          runner().forgetWarmth();
          try (LoadTarget echo =
              new EchoTarget(cluster, directory.resolve("pki"), requests, mode)) {
            for (int concurrency : concurrencies) {
              good &= run(echo, Workload.ECHO, mode, concurrency);
            }
          }
        }
      }
      List<Workload> logged =
          wanted.stream()
              .filter(w -> !w.isEtcd() && w != Workload.ECHO)
              .sorted(Comparator.comparing(ManyKeysBench::turn))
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
      setUp.createKeys(keys);
      if (withVersions) {
        setUp.createVersions(versions);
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
            concurrencies,
            rounds,
            beside == null ? null : CryptoWorkload.named(beside).get(0));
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
            new ManyKeysBench.Plan(concurrencies, warmup, keys, many, due),
            (workload, mode) -> target(cluster, requests, workload, mode));
    for (Workload workload : wanted) {
      if (ManyKeysBench.takes(workload)) {
        good &= amongMany.run(workload);
        continue;
      }
      if (workload == Workload.RETRIEVE_RESTART) {
        RestartBench restarts =
            new RestartBench(
                runner(), cluster, () -> target(cluster, requests, workload, CallMode.UNARY));
        for (int concurrency : concurrencies) {
          good &= restarts.run(concurrency, warmup);
        }
        continue;
      }
      for (CallMode mode : workload.isRetrieval() ? allShapes() : List.of(CallMode.UNARY)) {
        for (int concurrency : concurrencies) {
          try (ClusterTarget target = target(cluster, requests, workload, mode)) {
            good &= run(target, workload, mode, concurrency);
          }
        }
      }
    }
    return good;
  }

  private List<ClusterTarget.Nodes> allNodes() {
    return to.stream()
        .map(name -> ClusterTarget.Nodes.valueOf(name.toUpperCase(Locale.ROOT)))
        .toList();
  }

  private static List<Workload> withoutEtcd(List<Workload> wanted) {
    return wanted.stream().filter(workload -> !workload.isEtcd()).toList();
  }

  private List<HttpApiLogin> allAdapters() {
    return adapters.stream().map(HttpApiLogin::of).toList();
  }

  private List<CallMode> allShapes() {
    return shapes.stream().map(BenchMain::shape).toList();
  }

  private ClusterTarget target(
      LocalCluster cluster, BenchRequests requests, Workload workload, CallMode mode) {
    return new ClusterTarget(cluster, allNodes().get(0), requests, versions, workload, mode);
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
