// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.ContinuousBackup;
import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows step by step what a cluster does, and checks each step: a demonstration that can fail. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    description = "Starts three nodes and Kafka on loopback, and walks through the features.")
public final class DemoMain implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** These share a cluster. So each has a namespace and clients of its own, and leaves it whole. */
  private static final Set<DemoName> TOGETHER =
      Set.of(DemoName.TOUR, DemoName.LIFECYCLE, DemoName.CRYPTO, DemoName.SIEM);

  private final DemoSteps steps =
      new DemoSteps(new PrintWriter(System.out, true, StandardCharsets.UTF_8));

  @Parameters(
      paramLabel = "WHICH",
      defaultValue = "tour",
      description =
          "One or more of: tour (the default); lifecycle: a key from creation to crypto-shredding;"
              + " crypto: encryption and signing; siem: a key compromise raises an alert;"
              + " disaster: all disks are lost under load, and no key is;"
              + " operate: scale-out, disk loss and restore; clients: curl, Vault and AWS clients.")
  private Set<DemoName> wanted = EnumSet.noneOf(DemoName.class);

  /** The demonstrations. */
  enum DemoName {
    TOUR,
    LIFECYCLE,
    CRYPTO,
    SIEM,
    OPERATE,
    DISASTER,
    CLIENTS
  }

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new DemoMain())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(arguments));
  }

  @Override
  public Integer call() throws IOException, GeneralSecurityException, InterruptedException {
    Path directory = Files.createTempDirectory("quorumkeep-demo-");
    try {
      if (!Collections.disjoint(wanted, TOGETHER)) {
        together(directory.resolve("together"));
      }
      if (wanted.contains(DemoName.OPERATE)) {
        operate(directory.resolve("operate"));
      }
      if (wanted.contains(DemoName.DISASTER)) {
        disaster(directory.resolve("disaster"));
      }
      if (wanted.contains(DemoName.CLIENTS)) {
        clients(directory.resolve("clients"));
      }
    } finally {
      LocalCluster.delete(directory);
    }
    steps.end();
    return 0;
  }

  private void together(Path directory)
      throws IOException, GeneralSecurityException, InterruptedException {
    steps.step("start three nodes (Raft, RocksDB) and a Kafka broker");
    ClusterOptions options = ClusterOptions.threeNodes();
    try (KafkaBroker broker = KafkaBroker.openOrCreate(directory.resolve("kafka"));
        LocalCluster cluster =
            LocalCluster.create(directory, options.publishingTo(broker)).startWith(broker);
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, TIMEOUT)) {
      steps.show("gRPC endpoints: " + cluster.addresses());
      steps.show("Kafka broker: " + broker.bootstrapServers());
      if (wanted.contains(DemoName.TOUR)) {
        try (QuorumkeepClient payments = newClient(cluster, TourDemo.PAYMENTS);
            QuorumkeepClient approver = newClient(cluster, TourDemo.APPROVER)) {
          new TourDemo(steps, cluster, admin, payments, approver.admin()).run();
        }
      }
      if (wanted.contains(DemoName.LIFECYCLE)) {
        lifecycle(cluster, admin.admin());
      }
      if (wanted.contains(DemoName.CRYPTO)) {
        try (QuorumkeepClient service = newClient(cluster, CryptoDemo.SERVICE);
            QuorumkeepClient books = newClient(cluster, CryptoDemo.BOOKS)) {
          CryptoDemo demo = new CryptoDemo(steps, admin.admin(), service, books, directory);
          demo.run();
          demo.seal(cluster::awaitReady);
        }
      }
      SiemDemo siem = new SiemDemo(steps);
      if (wanted.contains(DemoName.SIEM)) {
        try (QuorumkeepClient service = newClient(cluster, SiemDemo.SERVICE)) {
          siem.compromiseKey(admin.admin(), service);
        }
      }
      new AuditTopicDemo(steps, broker).run(admin.admin());
      if (wanted.contains(DemoName.SIEM)) {
        siem.scan(broker, directory.resolve("alerts"));
      }
    }
  }

  private void lifecycle(LocalCluster cluster, QuorumkeepAdmin admin) {
    try (QuorumkeepClient service = newClient(cluster, LifecycleDemo.SERVICE);
        QuorumkeepClient approver = newClient(cluster, LifecycleDemo.APPROVER)) {
      ErasureDemo erasure =
          new ErasureDemo(steps, cluster.recoveryKey(), admin, service, approver.admin());
      erasure.prepare();
      new LifecycleDemo(steps, admin, service, approver.admin()).run();
      erasure.run();
    }
  }

  private static QuorumkeepClient newClient(LocalCluster cluster, String name) {
    cluster.addClient(name);
    return cluster.client(name, TIMEOUT);
  }

  private void operate(Path directory) throws IOException {
    steps.step("start a single-node cluster");
    ClusterOptions one = new ClusterOptions(1, null, List.of(), Map.of());
    try (LocalCluster cluster = LocalCluster.create(directory.resolve("cluster"), one).start()) {
      new OperationsDemo(steps, cluster, directory).run(one);
    }
  }

  private void disaster(Path directory) throws IOException {
    steps.step("start three nodes");
    CommandRun.Room room = new CommandRun.Room(List.of(), Duration.ofMinutes(2));
    try (LocalCluster cluster =
            LocalCluster.create(directory.resolve("site"), ClusterOptions.threeNodes()).start();
        ContinuousBackup backup =
            new ContinuousBackup(cluster, directory.resolve("archive").toString(), room)) {
      new DisasterDemo(steps, cluster, backup).run();
    }
  }

  private void clients(Path directory) throws IOException {
    steps.step("start three nodes with HTTPS endpoints");
    try (LocalCluster cluster =
            LocalCluster.create(directory, ClusterOptions.threeNodes()).openHttp().start();
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, TIMEOUT)) {
      cluster.addClient(TourDemo.PAYMENTS);
      new ClientsDemo(steps, cluster, admin.admin())
          .run(directory.resolve("user"), TourDemo.PAYMENTS);
    }
  }
}
