// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import io.quorumkeep.raft.local.Ports;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A real Kafka broker as a separate process, on loopback, with its own controller. It can be killed
 * and started again on the same ports and data. It does not outlive this JVM, unless that is
 * killed.
 */
public final class KafkaBroker implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(90);
  private static final int PROBE_MS = 10_000;
  private static final String PROPERTIES = "server.properties";
  private static final Pattern LISTENER =
      Pattern.compile("(?m)^listeners=PLAINTEXT://127\\.0\\.0\\.1:(\\d{1,5})");

  private static final List<String> FLAGS =
      List.of(
          "-Xmx768m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:CompileThresholdScaling=4",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
          "-Dorg.slf4j.simpleLogger.showDateTime=true");

  private final Path directory;
  private final int port;
  private final List<String> flags = new ArrayList<>(FLAGS);
  private final Thread endWithUs = new Thread(this::destroy, "kafka-broker-end");
  private volatile @Nullable Process process;

  private KafkaBroker(Path directory, int port) {
    this.directory = directory;
    this.port = port;
  }

  /** Lays out a broker in {@code directory}, starts it and waits until it serves. */
  public static KafkaBroker start(Path directory) {
    KafkaBroker broker = openOrCreate(directory);
    broker.start();
    return broker;
  }

  /** Reuses the ports and data in {@code directory}, or configures a new broker. Starts nothing. */
  public static KafkaBroker openOrCreate(Path directory) {
    Path file = directory.resolve(PROPERTIES);
    try {
      if (!Files.exists(file)) {
        List<Integer> ports = Ports.free(2);
        Files.createDirectories(directory);
        Files.writeString(file, settings(ports.get(0), ports.get(1)));
      }
      Matcher listener = LISTENER.matcher(Files.readString(file));
      if (!listener.find()) {
        throw new IllegalStateException(file + " has no PLAINTEXT listener on 127.0.0.1");
      }
      KafkaBroker broker =
          new KafkaBroker(directory.toAbsolutePath(), Integer.parseInt(listener.group(1)));
      Runtime.getRuntime().addShutdownHook(broker.endWithUs);
      return broker;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot configure a broker in " + directory, e);
    }
  }

  /** Whether the broker's jars are present. The Debian package does not ship them. */
  public static boolean isAvailable() {
    return KafkaJars.find().isPresent();
  }

  /** Adds JVM flags from the next start on. */
  public void addFlags(List<String> more) {
    flags.addAll(more);
  }

  /** The address for clients, {@code host:port}; the same after a restart. */
  public String bootstrapServers() {
    return "127.0.0.1:" + port;
  }

  /** Creates a topic with one partition; in a broker of its own there is one replica. */
  public void createTopic(String topic) {
    try (Admin admin =
        Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers()))) {
      admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("cannot create topic " + topic, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while creating topic " + topic, e);
    }
  }

  public long pid() {
    return running().pid();
  }

  /** Where it keeps the only partition of a topic. */
  public Path segments(String topic) {
    return directory.resolve("data").resolve(topic + "-0");
  }

  /** What it printed. */
  public Path output() {
    return directory.resolve("output.log");
  }

  /** Starts it on the data that it has, and waits until it serves. */
  public void start() {
    if (process != null && process.isAlive()) {
      throw new IllegalStateException("the broker runs already");
    }
    String file = properties().toString();
    process =
        Files.exists(directory.resolve("data/meta.properties"))
            ? launch("kafka.Kafka", file)
            : launch(NewBrokerMain.class.getName(), file, Uuid.randomUuid().toString());
    awaitReady();
  }

  /** Ends it with SIGKILL and waits until it is gone. */
  public void kill() {
    await(running().destroyForcibly());
  }

  /** Ends it in order and waits until it is gone. */
  public void stop() {
    Process current = running();
    current.destroy();
    await(current);
  }

  @Override
  public void close() {
    if (process != null && process.isAlive()) {
      kill();
    }
    if (!Thread.currentThread().equals(endWithUs)) {
      var unused = Runtime.getRuntime().removeShutdownHook(endWithUs);
    }
  }

  private void destroy() {
    Process current = process;
    if (current != null) {
      current.destroyForcibly();
    }
  }

  private static String settings(int port, int controllerPort) {
    return String.format(
        Locale.ROOT,
        """
        process.roles=broker,controller
        node.id=1
        controller.quorum.bootstrap.servers=127.0.0.1:%2$d
        listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
        advertised.listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
        controller.listener.names=CONTROLLER
        inter.broker.listener.name=PLAINTEXT
        listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
        log.dirs=data
        num.partitions=1
        offsets.topic.replication.factor=1
        offsets.topic.num.partitions=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        transaction.state.log.num.partitions=1
        share.coordinator.state.topic.replication.factor=1
        share.coordinator.state.topic.min.isr=1
        group.initial.rebalance.delay.ms=0
        auto.create.topics.enable=false
        log.retention.ms=-1
        # The default fills 128 MiB of memory at every start.
        log.cleaner.dedupe.buffer.size=4194304
        # After a kill, the broker waits until its earlier session has ended.
        broker.session.timeout.ms=4000
        broker.heartbeat.interval.ms=300
        """,
        port,
        controllerPort);
  }

  private Process launch(String main, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags);
    Path own = Checkout.codeSource(NewBrokerMain.class);
    String classPath = KafkaJars.directory().resolve("*") + File.pathSeparator + own;
    command.addAll(List.of("-cp", classPath, main));
    command.addAll(List.of(arguments));
    try {
      return new ProcessBuilder(command)
          .directory(directory.toFile())
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()))
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + main, e);
    }
  }

  private void awaitReady() {
    // A Kafka client would log a warning for every refused connection.
    awaitWhileAlive("the broker listens", this::listens);
    try (Admin admin = probe()) {
      awaitWhileAlive(
          "the broker is ready",
          () -> matches(admin.describeCluster().nodes(), nodes -> !nodes.isEmpty()));
    }
  }

  /** Waits until another client has created the topic. */
  void awaitTopic(String topic) {
    try (Admin admin = probe()) {
      awaitWhileAlive(
          "the topic " + topic + " exists",
          () -> matches(admin.listTopics().names(), names -> names.contains(topic)));
    }
  }

  private void awaitWhileAlive(String what, BooleanSupplier condition) {
    try {
      Await.until(what, START_TIMEOUT, () -> !running().isAlive() || condition.getAsBoolean());
    } catch (IllegalStateException e) {
      throw new IllegalStateException(e.getMessage() + "\n" + lastOutput(), e);
    }
    if (!running().isAlive()) {
      throw new IllegalStateException("the Kafka broker exited:\n" + lastOutput());
    }
  }

  private boolean listens() {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PROBE_MS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private Admin probe() {
    return Admin.create(
        Map.of(
            AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers(),
            AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, PROBE_MS,
            AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, PROBE_MS));
  }

  private static <T> boolean matches(Future<T> response, Predicate<T> expected) {
    try {
      return expected.test(response.get(PROBE_MS, TimeUnit.MILLISECONDS));
    } catch (ExecutionException | TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for the broker", e);
    }
  }

  private Path properties() {
    return directory.resolve(PROPERTIES);
  }

  /** The end of what it printed, for a message. */
  public String lastOutput() {
    try {
      List<String> lines = Files.readAllLines(output());
      return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    } catch (IOException e) {
      return "(no output: " + e.getMessage() + ")";
    }
  }

  private Process running() {
    if (process == null) {
      throw new IllegalStateException("the broker was not started");
    }
    return process;
  }

  private static void await(Process process) {
    try {
      if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly();
        throw new IllegalStateException("process " + process.pid() + " did not end in time");
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a process ends", e);
    }
  }
}
