// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev;

import io.quorumkeep.client.audit.AuditTopic;
import io.quorumkeep.dev.cluster.ClientEnvFile;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.raft.HaltPolicy;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Three real nodes on loopback, with certificates of their own, until it is stopped. */
@Command(
    name = "dev",
    mixinStandardHelpOptions = true,
    description = {
      "Runs a three-node development cluster on loopback, with its own CA.",
      "Your quorumkeep commands connect to it automatically. Ctrl-C stops it.",
      "Its data survives a restart. Delete the directory to start over."
    })
public final class DevMain implements Callable<Integer> {
  private static final int WRONG = 1;
  private static final String LOCK = "dev.lock";
  private static final int KMIP_PORT = 5696;
  private static final long RESTART_SECONDS = 5;

  private final CountDownLatch stopping = new CountDownLatch(1);

  @Option(
      names = "--directory",
      defaultValue = ".quorumkeep-dev",
      paramLabel = "DIR",
      description = "Holds the data, certificates and logs. Default: ${DEFAULT-VALUE}.")
  private Path directory = Path.of(".quorumkeep-dev");

  @Option(
      names = "--kafka",
      description = "Also runs a Kafka broker, and publishes the audit trail there, not to files.")
  private boolean kafka;

  @Spec private CommandSpec spec = CommandSpec.create();

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new DevMain())
            .setExecutionExceptionHandler((failure, command, parsed) -> {
              command.getErr().println("error: " + failure.getMessage());
              return WRONG;
            })
            .execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (kafka && !KafkaBroker.isAvailable()) {
      say("error: this installation does not include a Kafka broker.");
      say("Run \"deploy/bin/quorumkeep dev --kafka\" in a checkout, or use your own broker:");
      say("  QUORUMKEEP_AUDIT_KAFKA_BOOTSTRAP_SERVERS=HOST:PORT \\");
      say("  QUORUMKEEP_AUDIT_KAFKA_CREATE_TOPIC_REPLICAS=1 \\");
      say("  QUORUMKEEP_AUDIT_KAFKA_CREATE_TOPIC_MIN_IN_SYNC_REPLICAS=1 quorumkeep dev");
      return WRONG;
    }
    Path home = directory.toAbsolutePath().normalize();
    Path lockFile = home.resolve(LOCK);
    if (Files.exists(home) && !Files.exists(lockFile)) {
      say("error: " + home + " already exists, and was not created by dev.");
      say("Choose another directory with --directory");
      return WRONG;
    }
    Files.createDirectories(home);
    try (FileChannel channel =
            FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      if (lock == null) {
        sayThatOneRuns(home, Files.readString(lockFile));
        return WRONG;
      }
      // Through the same channel: to close another one of this file would give up the lock.
      String pid = Long.toString(ProcessHandle.current().pid());
      channel.truncate(0).write(StandardCharsets.US_ASCII.encode(pid));
      run(home);
      return 0;
    }
  }

  private void sayThatOneRuns(Path home, String pid) {
    say("error: a development cluster is already running in " + home);
    say("  to use it:                 quorumkeep cluster status");
    say("  to stop it:                kill " + pid);
    say("  to run a second one:       quorumkeep dev --directory DIR");
  }

  private void run(Path home) throws IOException, InterruptedException {
    ClientEnvFile settings = new ClientEnvFile(System.getenv());
    // A command that is given meanwhile sees that a cluster is starting, and waits for it.
    boolean written = settings.write(Map.of());
    KafkaBroker broker = kafka ? KafkaBroker.openOrCreate(home.resolve("kafka")) : null;
    ClusterOptions options = ClusterOptions.threeNodes().withJvmFlags(ClusterOptions.FULL_SPEED);
    LocalCluster cluster =
        LocalCluster.openOrCreate(home, broker == null ? options : options.publishingTo(broker));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(cluster, settings), "stop"));
    cluster.openHttp().openKmip(KMIP_PORT);
    if (broker == null) {
      say("starting three nodes in " + home + " …");
      cluster.start();
    } else {
      say("starting three nodes and a Kafka broker in " + home + " …");
      cluster.startWith(broker);
      sayHowToConsume(broker.bootstrapServers());
    }
    NodeProcess first = cluster.nodes().get(0);
    say("gRPC endpoints: " + cluster.addresses());
    say("HTTPS endpoint (JSON, Vault transit, AWS KMS): " + first.url());
    say("KMIP endpoint: " + first.kmipAddress().orElseThrow());
    Map<String, String> variables = ClientEnvFile.variables(cluster, first);
    if (written && settings.write(variables)) {
      say("quorumkeep commands find this cluster through " + settings.file());
    } else {
      say(settings.file() + " points to another cluster and was not changed. To use this one:");
      PrintWriter out = spec.commandLine().getOut();
      variables.forEach(
          (name, value) -> out.println("export " + ClientEnvFile.assignment(name, value)));
      out.flush();
    }
    say("the cluster is ready");
    supervise(cluster);
  }

  /** Restarts nodes that halted themselves, as systemd would. A node that was killed stays down. */
  private void supervise(LocalCluster cluster) throws InterruptedException {
    while (!stopping.await(RESTART_SECONDS, TimeUnit.SECONDS)) {
      for (NodeProcess node : cluster.nodes()) {
        if (!node.isAlive() && node.awaitExit(Duration.ZERO) == HaltPolicy.EXIT_STATUS) {
          say(node.name() + " halted and is being restarted; see " + node.output());
          node.start();
        }
      }
    }
  }

  private void sayHowToConsume(String broker) {
    String topic = AuditTopic.DEFAULT_NAME;
    say("Kafka broker: " + broker + ". To follow, verify or scan the audit topic:");
    say("  kcat -b " + broker + " -C -t " + topic + " -X isolation.level=read_committed");
    say("  deploy/bin/quorumkeep audit verify --bootstrap-servers " + broker);
    say("  deploy/bin/siem scan --kafka " + broker);
  }

  private void stop(LocalCluster cluster, ClientEnvFile settings) {
    stopping.countDown();
    try {
      settings.remove();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot remove " + settings.file(), e);
    } finally {
      cluster.close();
    }
  }

  private void say(String line) {
    spec.commandLine().getErr().println(line);
  }
}
