// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.node.cluster.healing.HealJournal;
import io.quorumkeep.node.cluster.healing.Quarantine;
import io.quorumkeep.node.crypto.Argon2Cost;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.ConfigWriter;
import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.server.observability.Metrics;
import io.quorumkeep.node.server.observability.ReadinessChecks;
import io.quorumkeep.node.server.setup.FencingHaltPolicy;
import io.quorumkeep.node.server.setup.NodeSettings;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.server.setup.ResourceStack;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.StateReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A new cluster of one {@link Node} inside the JVM of a test. It never ends the process and leaves
 * its logging alone. {@code quorumkeep-test} calls it from another class loader, so its public
 * methods use only types of the JDK.
 */
public final class EmbeddedNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedNode.class);
  private static final String NAME = "node-1";
  private static final String TRUST_DOMAIN = "quorumkeep.local";
  private static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(365);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long POLL_MILLIS = 10;

  private static final Map<String, String> SETTINGS =
      Map.of(
          "QUORUMKEEP_RAFT_SEGMENT_SIZE_BYTES", "1048576",
          "QUORUMKEEP_RAFT_ALLOW_NON_DURABLE_DIRECTORIES", "true",
          "QUORUMKEEP_STORE_BLOCK_CACHE_BYTES", "8388608",
          "QUORUMKEEP_STORE_ROW_CACHE_BYTES", "1048576",
          "QUORUMKEEP_GRPC_REFUSE_BEARER_TOKENS", "false",
          "QUORUMKEEP_AUDIT_RETENTION", "36500d");

  private final CertificateDirectory pki;
  private final NodeConfig config;
  private final List<CompletableFuture<Void>> libraries = loadLibraries();
  private final Clock clock;
  private final FencingHaltPolicy fencing;
  private final CompletableFuture<Void> halted = new CompletableFuture<>();
  private volatile @Nullable Node node;

  /**
   * Writes the certificates and the configuration, so that clients can be built during {@link
   * #start}.
   *
   * @param directory empty; gets the same files as that of {@code quorumkeep init}
   * @param clock the node's wall clock; certificates and timeouts follow the machine's
   */
  public EmbeddedNode(Path directory, Clock clock) throws IOException {
    this(directory, clock, SETTINGS);
  }

  /** The same with other settings, as environment variables. */
  public EmbeddedNode(Path directory, Clock clock, Map<String, String> settings)
      throws IOException {
    LOG.info("creating a cluster of one in {}", directory);
    this.clock = clock;
    this.pki =
        new CertificateDirectory(
            directory.resolve("pki"),
            new DevelopmentPki(Clock.systemUTC(), CERTIFICATE_VALIDITY, CERTIFICATE_VALIDITY));
    this.config = layOut(directory, pki, settings);
    this.fencing =
        new FencingHaltPolicy((reason, cause) ->
            halted.completeExceptionally(
                new IllegalStateException("the node halted while " + reason, cause)));
  }

  /** Starts the node, and returns when it is ready. */
  public void start() throws InterruptedException {
    libraries.forEach(CompletableFuture::join);
    Path data = NodeSettings.dataDirectory(config);
    ResourceStack resources = new ResourceStack();
    try {
      Node started =
          Node.start(
              config,
              new Node.Context(
                  fencing,
                  resources,
                  new HealJournal(data),
                  new Quarantine(data),
                  new ClockTime(clock),
                  Argon2Cost.LOWEST,
                  SchemeRegistry.all(),
                  /* embedded= */ true));
      await("the node is not ready", () -> ReadinessChecks.whyUnready(started.readiness()));
      node = started;
    } catch (RuntimeException | InterruptedException e) {
      try (resources) {
        throw e;
      }
    }
  }

  /** Where clients connect, as {@code host:port}. */
  public String address() {
    return config.client().address().toString();
  }

  /** Writes {@code pki/clients/NAME.pem} and {@code NAME.key}, and returns their SPIFFE ID. */
  public String addClient(String name) {
    return pki.addClient(name);
  }

  /** Brings log time up to the clock, and waits for the scheduled actions that are then due. */
  public void catchUpWithClock() throws InterruptedException {
    node().replica().commands().barrier().join();
    StateReader state = new StateReader(node().replica().store());
    Instant now = state.cluster().logTime();
    await(
        "a scheduled action is still due",
        () -> state.dueAt(now, null, 1).stream().map(KeyDeadline::toString).findFirst());
  }

  /** Stops the node, and throws if it had failed. */
  @Override
  public void close() {
    Node running = node;
    if (running != null) {
      running.close();
      throwIfFailed();
    }
  }

  private Node node() {
    return Objects.requireNonNull(node, "the node has not been started");
  }

  private void await(String failure, Supplier<Optional<String>> problem)
      throws InterruptedException {
    long begin = System.nanoTime();
    for (Optional<String> now = problem.get(); now.isPresent(); now = problem.get()) {
      throwIfFailed();
      if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
        throw new IllegalStateException(
            failure + " after " + TIMEOUT.toSeconds() + " s: " + now.get());
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private void throwIfFailed() {
    var unused = halted.getNow(null);
    if (fencing.fault().isPresent()) {
      throw new IllegalStateException("the node is fenced: " + fencing.fault().get().description());
    }
  }

  /**
   * Most of the first start is class loading, so other CPUs do some of it. These tasks share no
   * library, because two threads that initialize the same classes can deadlock.
   */
  private static List<CompletableFuture<Void>> loadLibraries() {
    Executor threads = task -> DaemonThreads.create("load-libraries", task).start();
    return Stream.<Runnable>of(
            EmbeddedNode::loadSchemas,
            RocksDB::loadLibrary,
            () -> new Metrics(Main.version(), /* ownsJvm= */ false).close(),
            EmbeddedNode::loadNetty)
        .map(task -> CompletableFuture.runAsync(task, threads))
        .toList();
  }

  private static void loadSchemas() {
    var unusedRules = ReplicaSettings.rulesOfThisBuild();
    var unusedCodec = StorageCodec.KEY;
  }

  private static void loadNetty() {
    var unusedTls = OpenSsl.isAvailable();
    var unusedBuilder = NettyServerBuilder.forPort(0);
  }

  private static NodeConfig layOut(
      Path directory, CertificateDirectory pki, Map<String, String> settings) throws IOException {
    pki.createCas(TRUST_DOMAIN);
    pki.addNode(NAME);
    pki.createRecoveryKey();
    ConfigWriter.Protection protection = ConfigWriter.Protection.PASSPHRASE;
    Path passphrase =
        Files.createFile(
            directory.resolve(protection.file()),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(passphrase, HexFormat.of().formatHex(new SystemEntropy().bytes(32)));
    try (ServerSocket peer = freePort();
        ServerSocket client = freePort();
        ServerSocket operations = freePort()) {
      NodeConfig.Member self = new NodeConfig.Member(NAME, addressOf(peer), addressOf(client));
      // Ratis registers with JMX by the name of the cluster, so each in the JVM needs its own.
      var cluster = new NodeConfig.Cluster("test-" + client.getLocalPort(), TRUST_DOMAIN);
      new ConfigWriter(directory, cluster, List.of(self), protection)
          .write(NAME, addressOf(operations));
    }
    return ConfigReader.read(directory.resolve(NAME + ".yaml"), settings);
  }

  private static ServerSocket freePort() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
  }

  private static HostAndPort addressOf(ServerSocket socket) {
    return new HostAndPort(socket.getInetAddress().getHostAddress(), socket.getLocalPort());
  }

  private record ClockTime(Clock clock) implements TimeSource {
    @Override
    public Instant now() {
      return clock.instant();
    }

    @Override
    public long nanos() {
      return System.nanoTime();
    }
  }
}
