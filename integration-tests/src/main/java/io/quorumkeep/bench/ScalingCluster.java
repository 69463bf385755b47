// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.MembershipDriver;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Three voters and any number of listeners, each with its own CPU quota. */
final class ScalingCluster implements AutoCloseable {
  private static final int KEYS = 1_000;

  private final LocalCluster cluster;
  private final ClusterOptions options;
  private final BenchRequests requests = new BenchRequests(KEYS, KEYS);
  private final List<CpuQuota> quotas = new ArrayList<>();

  private final List<HttpConnectionPool> pools = new ArrayList<>();

  ScalingCluster(Path directory, ClusterOptions options) {
    this.cluster = LocalCluster.create(directory, options).openHttp();
    this.options = options;
  }

  /** Makes the voters run the build of another clone. */
  void install(Path clone) {
    cluster
        .nodes()
        .forEach(
            node -> node.install(clone.toAbsolutePath().resolve(ComparedClusters.JARS) + "/*"));
  }

  void start(int listeners) throws IOException, InterruptedException {
    cluster.start();
    try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, Duration.ofMinutes(1))) {
      List<NodeProcess> added =
          Stream.generate(() -> cluster.addNode(options)).limit(listeners).toList();
      added.forEach(NodeProcess::openHttp);
      new MembershipDriver(cluster, admin.admin()).addListeners(added);
    }
    try (ClusterTarget setUp =
        new ClusterTarget(
            cluster, ClusterTarget.Nodes.ALL, requests, 1, Workload.CREATE, CallMode.UNARY)) {
      setUp.createKeys(KEYS);
    }
    for (NodeProcess node : cluster.nodes()) {
      quotas.add(new CpuQuota(node.pid()));
    }
  }

  void limit(double cores) throws IOException {
    for (CpuQuota quota : quotas) {
      quota.limit(cores);
    }
  }

  void liftLimits() throws IOException {
    for (CpuQuota quota : quotas) {
      quota.lift();
    }
  }

  double compilerSeconds() {
    return cluster.nodes().stream()
        .mapToDouble(node -> ProcFsStats.compilerSeconds(node.pid()))
        .sum();
  }

  /** The CPU time of each node so far, without its JIT compilers. */
  Map<String, Double> cpuSeconds() {
    Map<String, Double> used = new LinkedHashMap<>();
    cluster
        .nodes()
        .forEach(node -> used.put(node.name(), ProcFsStats.secondsWithoutCompilers(node.pid())));
    return used;
  }

  /** How many log entries the leader has committed so far. */
  long entries() {
    return Math.round(cluster.leader().metric("quorumkeep_raft_commit_index"));
  }

  int size() {
    return cluster.nodes().size();
  }

  String leader() {
    return cluster.leader().name();
  }

  ClusterTarget connect(ScalingWorkload workload, ClusterTarget.Nodes to)
      throws IOException, InterruptedException {
    ClusterTarget target =
        new ClusterTarget(
            cluster,
            to,
            requests,
            1,
            Workload.RETRIEVE,
            workload.shape(),
            addresses -> cluster.defaultClient(LocalCluster.ADMIN, addresses).build());
    if (workload == ScalingWorkload.SIGN) {
      target.compute(CryptoWorkload.named("sign-rsa-3072").get(0), CallMode.UNARY);
    } else if (workload == ScalingWorkload.VAULT) {
      encryptOverVaultApi(target, to);
    }
    return target;
  }

  private void encryptOverVaultApi(ClusterTarget target, ClusterTarget.Nodes to)
      throws IOException, InterruptedException {
    List<String> addresses =
        to.of(cluster).stream().map(node -> URI.create(node.url()).getAuthority()).toList();
    HttpConnectionPool pool =
        new HttpConnectionPool(addresses, BenchChannels.Identity.ofAdmin(cluster));
    pools.add(pool);
    target.compute(
        CryptoWorkload.named("encrypt-4k").get(0),
        CallMode.UNARY,
        pool,
        HttpApiLogin.VAULT.logIn(pool));
  }

  @Override
  public void close() throws IOException {
    pools.forEach(HttpConnectionPool::close);
    cluster.close();
    for (CpuQuota quota : quotas) {
      quota.close();
    }
  }
}
