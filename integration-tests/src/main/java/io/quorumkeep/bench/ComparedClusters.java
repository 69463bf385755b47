// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.bench.InterleavedComparison.Contender;
import io.quorumkeep.bench.InterleavedComparison.Work;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Clusters that run side by side, and the loads that {@link InterleavedComparison} puts on them in
 * turn.
 */
final class ComparedClusters implements AutoCloseable {
  /** Where a clone has the jars of its nodes. */
  static final String JARS = "deploy/dev/target/lib";

  /** Neither etcd nor Vault compiles while it runs. */
  private static final double PEER_WARMUP_SECONDS = 3;

  /** Before the workloads of a real Vault, to tell them from those of the protocol adapter. */
  private static final String OF_VAULT = "hashicorp-";

  private final Path directory;
  private final Loads loads;
  private final List<Contender> all = new ArrayList<>();
  private final Deque<Runnable> open = new ArrayDeque<>();

  /** For the next load: the first one on a cluster gets more. */
  private double warmup;

  /**
   * What is put on each cluster.
   *
   * @param workloads of keys
   * @param computed workloads of the crypto service
   * @param adapters through which those are asked for too, beside gRPC
   * @param keys that are retrieved in turn
   * @param warmup seconds of load on a cluster before its first run
   */
  record Loads(
      List<Workload> workloads,
      List<CryptoWorkload> computed,
      List<HttpApiLogin> adapters,
      List<CallMode> shapes,
      List<Integer> concurrencies,
      int keys,
      double warmup) {}

  ComparedClusters(Path directory, Loads loads) {
    this.directory = directory;
    this.loads = loads;
  }

  List<Contender> all() {
    return all;
  }

  /** Starts etcd. */
  void addEtcd() throws InterruptedException {
    EtcdCluster etcd = new EtcdCluster(directory.resolve("etcd"));
    open.push(etcd::close);
    for (Workload workload : loads.workloads().stream().map(Workload::ofEtcd).distinct().toList()) {
      EtcdTarget target = new EtcdTarget(etcd, workload);
      open.push(target::close);
      for (int concurrency : loads.concurrencies()) {
        Work work = new Work(workload.label(), CallMode.UNARY, concurrency, 1);
        all.add(new Contender(target, work, "", null, PEER_WARMUP_SECONDS));
      }
    }
  }

  /** Starts Vault. Its root token skips the policy checks. */
  void addVault(boolean asRoot) throws InterruptedException {
    VaultCluster vault = new VaultCluster(directory.resolve("vault"), asRoot);
    open.push(vault::close);
    for (CryptoWorkload workload : loads.computed()) {
      for (CallMode mode : loads.shapes().stream().map(CallMode::ofPeer).distinct().toList()) {
        if (vault.caller().offers(workload, mode)) {
          LoadTarget target = new VaultTarget(vault, workload, mode);
          for (int concurrency : loads.concurrencies()) {
            Work work = ofVault(work(workload, mode, concurrency));
            all.add(new Contender(target, work, "", null, PEER_WARMUP_SECONDS));
          }
        }
      }
    }
  }

  /**
   * Starts a cluster.
   *
   * @param name tells this one from others
   * @param to the ways to it
   */
  void addCluster(String name, ClusterOptions options, List<ClusterTarget.Nodes> to)
      throws IOException, InterruptedException {
    start(name, create(options), to);
  }

  /** Starts a cluster whose nodes are from another clone. */
  void addBuild(Path clone, ClusterOptions options, List<ClusterTarget.Nodes> to)
      throws IOException, InterruptedException {
    LocalCluster cluster = create(options);
    cluster.nodes().forEach(node -> node.install(clone.toAbsolutePath().resolve(JARS) + "/*"));
    start(clone.toString(), cluster, to);
  }

  private LocalCluster create(ClusterOptions options) {
    LocalCluster cluster = LocalCluster.create(directory.resolve("cluster-" + all.size()), options);
    open.push(cluster::close);
    return cluster;
  }

  private void start(String name, LocalCluster cluster, List<ClusterTarget.Nodes> to)
      throws IOException, InterruptedException {
    if (!loads.adapters().isEmpty()) {
      cluster.openHttp();
    }
    cluster.start();
    BenchRequests requests = new BenchRequests(loads.keys(), loads.keys());
    try (ClusterTarget setUp =
        new ClusterTarget(cluster, to.get(0), requests, 1, Workload.CREATE, CallMode.UNARY)) {
      setUp.createKeys(loads.keys());
    }
    List<Way> ways = new ArrayList<>();
    for (ClusterTarget.Nodes nodes : to) {
      String variant = to.size() > 1 ? (name + " " + nodes.label()).trim() : name;
      ways.add(new Way(cluster, nodes, requests, variant));
    }
    warmup = loads.warmup();
    for (Workload workload : loads.workloads()) {
      for (CallMode mode : workload.shapesAmong(loads.shapes())) {
        ways.forEach(way -> way.add(workload, mode));
      }
    }
    for (CryptoWorkload workload : loads.computed()) {
      for (CallMode mode : loads.shapes()) {
        ways.forEach(way -> way.add(workload, mode));
      }
    }
  }

  /** The items of a call use the same key in the same way, so they share an audit record. */
  private static Work work(CryptoWorkload workload, CallMode mode, int concurrency) {
    return new Work(workload.label(), mode, concurrency, mode.keysPerCall());
  }

  private static Work ofVault(Work work) {
    return new Work(
        OF_VAULT + work.label(),
        work.shape().ofPeer(),
        work.concurrency(),
        work.answersPerRecord());
  }

  @Override
  public void close() {
    open.forEach(Runnable::run);
  }

  /** One way to a cluster: to its leader, or to all nodes. */
  private final class Way {
    private final LocalCluster cluster;
    private final ClusterTarget.Nodes nodes;
    private final BenchRequests requests;
    private final String variant;

    /**
     * All protocol adapters share them, so that none is idle for long, and no run begins with
     * handshakes.
     */
    private final HttpConnectionPool connections;

    private final Map<HttpApiLogin, HttpApiDialect> dialects = new EnumMap<>(HttpApiLogin.class);

    Way(LocalCluster cluster, ClusterTarget.Nodes nodes, BenchRequests requests, String variant)
        throws IOException, InterruptedException {
      this.cluster = cluster;
      this.nodes = nodes;
      this.requests = requests;
      this.variant = variant;
      List<String> addresses =
          loads.adapters().isEmpty()
              ? List.of()
              : nodes.of(cluster).stream().map(n -> URI.create(n.url()).getAuthority()).toList();
      this.connections = new HttpConnectionPool(addresses, BenchChannels.Identity.ofAdmin(cluster));
      open.push(connections::close);
      for (HttpApiLogin httpApi : loads.adapters()) {
        dialects.put(httpApi, httpApi.logIn(connections));
      }
    }

    void add(Workload workload, CallMode mode) {
      LoadTarget target = target(workload, mode);

      for (int concurrency : loads.concurrencies()) {
        add(
            target,
            new Work(workload.label(), mode, concurrency, 1),
            variant,
            new Work(workload.ofEtcd().label(), CallMode.UNARY, concurrency, 1));
      }
    }

    void add(CryptoWorkload workload, CallMode mode) {
      Map<String, LoadTarget> targets = new LinkedHashMap<>();
      ClusterTarget overGrpc = target(Workload.RETRIEVE, mode);
      overGrpc.compute(workload, mode);
      targets.put(variant, overGrpc);
      dialects.forEach((httpApi, dialect) -> {
        if (mode != CallMode.LIBRARY && dialect.offers(workload, mode)) {
          ClusterTarget overHttp = target(Workload.RETRIEVE, mode);
          overHttp.compute(workload, mode, connections, dialect);
          targets.put((variant + " " + httpApi.label()).trim(), overHttp);
        }
      });
      for (int concurrency : loads.concurrencies()) {
        Work work = work(workload, mode, concurrency);
        targets.forEach((name, target) -> add(target, work, name, ofVault(work)));
      }
    }

    private void add(LoadTarget target, Work work, String name, Work ofPeer) {
      all.add(new Contender(target, work, name, ofPeer, warmup));
      warmup = loads.warmup() / 5;
    }

    private ClusterTarget target(Workload workload, CallMode mode) {
      ClusterTarget target = new ClusterTarget(cluster, nodes, requests, 1, workload, mode);
      open.push(target::close);
      return target;
    }
  }
}
