// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.it.cluster.ClusterOptions;
import io.quorumkeep.it.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Clusters that run side by side, and the loads that {@link Interleaved} puts on them in turn. */
final class Contenders implements AutoCloseable {
  private static final double ETCD_WARMUP_SECONDS = 3;

  private final Path directory;
  private final Loads loads;
  private final List<Interleaved.Contender> all = new ArrayList<>();
  private final Deque<Runnable> open = new ArrayDeque<>();

  /**
   * What is put on each cluster.
   *
   * @param workloads of keys
   * @param keys that are retrieved in turn
   * @param warmup seconds of load on a cluster before its first run
   */
  record Loads(
      List<Workload> workloads,
      List<Shape> shapes,
      List<Integer> concurrencies,
      int keys,
      double warmup) {}

  Contenders(Path directory, Loads loads) {
    this.directory = directory;
    this.loads = loads;
  }

  List<Interleaved.Contender> all() {
    return all;
  }

  /** Starts etcd. */
  void addEtcd() throws InterruptedException {
    EtcdCluster etcd = new EtcdCluster(directory.resolve("etcd"));
    open.push(etcd::close);
    for (Workload workload : List.of(Workload.ETCD_GET, Workload.ETCD_PUT)) {
      EtcdTarget target = new EtcdTarget(etcd, workload);
      open.push(target::close);
      for (int concurrency : loads.concurrencies()) {
        all.add(
            new Interleaved.Contender(
                target, workload, Shape.UNARY, concurrency, "", ETCD_WARMUP_SECONDS));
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
      throws InterruptedException {
    LocalCluster cluster = LocalCluster.create(directory.resolve("cluster-" + all.size()), options);
    open.push(cluster::close);
    cluster.start();
    BenchRequests requests = new BenchRequests(loads.keys(), loads.keys());
    try (ClusterTarget setUp = target(cluster, to.get(0), requests, Workload.CREATE, Shape.UNARY)) {
      setUp.createKeys(loads.keys());
    }
    double warmup = loads.warmup();
    for (Workload workload : loads.workloads()) {
      for (Shape shape : workload.isRetrieval() ? loads.shapes() : List.of(Shape.UNARY)) {
        for (ClusterTarget.Nodes nodes : to) {
          ClusterTarget target = target(cluster, nodes, requests, workload, shape);
          open.push(target::close);
          String variant = to.size() > 1 ? (name + " " + nodes.label()).trim() : name;
          for (int concurrency : loads.concurrencies()) {
            all.add(
                new Interleaved.Contender(target, workload, shape, concurrency, variant, warmup));
            warmup = loads.warmup() / 5;
          }
        }
      }
    }
  }

  private static ClusterTarget target(
      LocalCluster cluster,
      ClusterTarget.Nodes nodes,
      BenchRequests requests,
      Workload workload,
      Shape shape) {
    return new ClusterTarget(cluster, nodes, requests, 1, workload, shape);
  }

  @Override
  public void close() {
    open.forEach(Runnable::run);
  }
}
