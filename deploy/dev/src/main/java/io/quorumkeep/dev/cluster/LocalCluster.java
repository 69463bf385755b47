// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepClientBuilder;
import io.quorumkeep.client.audit.AuditTopic;
import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.keys.seal.PassphraseSeal;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.raft.local.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster of real processes in one directory of this machine. */
public final class LocalCluster implements AutoCloseable {
  /** The trust domain of all certificates here. */
  public static final String TRUST_DOMAIN = "quorumkeep.local";

  /** The client that may do everything. */
  public static final String ADMIN = "admin";

  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);

  /** Long enough for a node whose clock is wrong by months to find them valid. */
  private static final Duration VALIDITY = Duration.ofDays(365);

  private static final int PORTS_FOR_EACH_NODE = 3;
  private static final String CONFIGURATION = "node.yaml";

  private final Path directory;
  private final CertificateDirectory pki;
  private final NodeLauncher launcher;
  private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
  private final List<NodeProcess> successors = new CopyOnWriteArrayList<>();

  private LocalCluster(Path directory, NodeLauncher launcher) {
    this.launcher = launcher;
    this.directory = directory.toAbsolutePath();
    this.pki =
        new CertificateDirectory(
            pkiDirectory(), new DevelopmentPki(Clock.systemUTC(), VALIDITY, VALIDITY));
  }

  /** Lays out a cluster in an empty directory; nothing runs yet. */
  public static LocalCluster create(Path directory, ClusterOptions options) {
    return create(directory, options, ProcessBuilder::start);
  }

  /** As above, with another way to run the nodes. */
  public static LocalCluster create(Path directory, ClusterOptions options, NodeLauncher launcher) {
    LocalCluster cluster = new LocalCluster(directory, launcher);
    try {
      cluster.layOut(options);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot lay out a cluster in " + directory, e);
    }
    return cluster;
  }

  /** Takes over what {@link #create} laid out in the directory, or lays out a new cluster. */
  public static LocalCluster openOrCreate(Path directory, ClusterOptions options) {
    Path last = directory.resolve("node-" + options.nodes()).resolve(CONFIGURATION);
    if (!Files.exists(last)) {
      return create(directory, options);
    }
    LocalCluster cluster = new LocalCluster(directory, ProcessBuilder::start);
    for (int i = 1; i <= options.nodes(); i++) {
      Path home = cluster.directory.resolve("node-" + i);
      NodeConfig config = ConfigReader.read(home.resolve(CONFIGURATION), Map.of());
      cluster.add(
          home, config.client().listen().port(), config.operations().listen().port(), options);
    }
    return cluster;
  }

  private void add(Path home, int clientPort, int operationsPort, ClusterOptions options) {
    nodes.add(process(home, clientPort, operationsPort, options));
  }

  private NodeProcess process(
      Path home, int clientPort, int operationsPort, ClusterOptions options) {
    NodeProcess node =
        new NodeProcess(
            new NodeProcess.Plan(
                home.getFileName().toString(),
                home,
                home.resolve(CONFIGURATION),
                clientPort,
                operationsPort,
                options.jvmFlags(),
                options.environment()));
    node.setLauncher(launcher);
    return node;
  }

  /**
   * Lays out the first member of another cluster, with the certificates of this one. It has no data
   * yet: a command is to make that from a backup, or from a node that is left.
   */
  public NodeProcess successor(String clusterName) {
    ClusterOptions options = ClusterOptions.threeNodes();
    List<Integer> ports = Ports.free(PORTS_FOR_EACH_NODE);
    Path home = directory.resolve(clusterName);
    try {
      Files.createDirectories(home);
      Files.writeString(
          home.resolve(CONFIGURATION),
          config("node-1", member(1, ports.get(0), ports.get(1)), ports.get(2), options)
              .replace("name: local", "name: " + clusterName));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot lay out " + home, e);
    }
    NodeProcess successor = process(home, ports.get(1), ports.get(2), options);
    successors.add(successor);
    return successor;
  }

  private static String member(int number, int peerPort, int clientPort) {
    return member("node-" + number, "127.0.0.1:" + peerPort, "127.0.0.1:" + clientPort);
  }

  /**
   * Lays out another node, which is no member yet; nothing runs. It knows the first members by its
   * configuration.
   */
  public NodeProcess addNode(ClusterOptions options) {
    String name = "node-" + (nodes.size() + 1);
    List<Integer> ports = Ports.free(PORTS_FOR_EACH_NODE);
    NodeConfig first =
        ConfigReader.read(directory.resolve("node-1").resolve(CONFIGURATION), Map.of());
    String members =
        first.members().stream()
            .map(member ->
                member(
                    member.node(),
                    member.peerAddress().toString(),
                    member.clientAddress().toString()))
            .collect(Collectors.joining());
    try {
      Path home = Files.createDirectories(directory.resolve(name));
      pki.addNode(name);
      Files.writeString(home.resolve(CONFIGURATION), config(name, members, ports.get(2), options));
      add(
          home,
          ports.get(1),
          ports.get(2),
          options
              .withEnvironment("QUORUMKEEP_PEER_ADDRESS", "127.0.0.1:" + ports.get(0))
              .withEnvironment("QUORUMKEEP_CLIENT_ADDRESS", "127.0.0.1:" + ports.get(1)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot lay out " + name, e);
    }
    return node(name);
  }

  public List<NodeProcess> nodes() {
    return List.copyOf(nodes);
  }

  public NodeProcess node(String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no node is called " + name));
  }

  /** Gives each node an HTTP plane, from the next start on. */
  public LocalCluster openHttp() {
    nodes.forEach(NodeProcess::openHttp);
    return this;
  }

  /** The same for KMIP planes. The first node gets this port, unless that is 0 or in use. */
  public LocalCluster openKmip(int port) {
    for (NodeProcess node : nodes) {
      boolean getsIt = port != 0 && node.equals(nodes.get(0)) && Ports.isFree(port);
      node.openKmip(getsIt ? port : Ports.free(1).get(0));
    }
    return this;
  }

  /** Starts all nodes and waits until they serve; if they do not, none is left running. */
  public LocalCluster start() {
    try {
      nodes.forEach(NodeProcess::start);
      awaitReady();
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Starts the nodes in parallel with the broker of {@link ClusterOptions#publishingTo}. */
  public LocalCluster startWith(KafkaBroker broker) {
    try {
      nodes.forEach(NodeProcess::start);
      broker.start();
      awaitReady();
      broker.awaitTopic(AuditTopic.DEFAULT_NAME);
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Stops all nodes cleanly and at the same time. */
  public void stop() {
    nodes.forEach(NodeProcess::askToStop);
    nodes.forEach(NodeProcess::stop);
  }

  /** Waits until every node serves; fails with the output of one that does not. */
  public void awaitReady() {
    nodes.forEach(LocalCluster::awaitReady);
  }

  public static void awaitReady(NodeProcess node) {
    try {
      Await.until(node.name() + " serves", START_TIMEOUT, () -> node.isReady() || !node.isAlive());
    } catch (IllegalStateException e) {
      throw new IllegalStateException(e.getMessage() + "\n" + complaint(node), e);
    }
    if (!node.isAlive()) {
      throw new IllegalStateException(complaint(node));
    }
  }

  private static String complaint(NodeProcess node) {
    Stream<String> problems = node.readiness().lines().filter(line -> !line.startsWith("[+]"));
    return Stream.concat(problems, Stream.of(node.lastOutput()))
        .collect(Collectors.joining("\n", node.name() + " does not serve:\n", ""));
  }

  /** The addresses of all nodes, for a client. */
  public String addresses() {
    return nodes.stream().map(NodeProcess::clientAddress).collect(Collectors.joining(","));
  }

  /** The client certificate's directory: {@code ca.pem} is {@link #clientCa()}. */
  public Path clientCertificate(String name) {
    return pkiDirectory().resolve("clients").resolve(name + ".pem");
  }

  public Path clientKey(String name) {
    return pkiDirectory().resolve("clients").resolve(name + ".key");
  }

  public Path clientCa() {
    return pkiDirectory().resolve("client-ca.pem");
  }

  /** The file that opens escrow copies. No node has it. */
  public Path recoveryKey() {
    return pkiDirectory().resolve("recovery.key");
  }

  /** The URI in the certificate of a client made by {@link #addClient}. */
  public static String principal(String name) {
    return "spiffe://" + TRUST_DOMAIN + "/" + name;
  }

  /** Makes a certificate for a client. */
  public void addClient(String name) {
    pki.addClient(name);
  }

  /** A client of all nodes. */
  public QuorumkeepClient client(String name) {
    return client(name, addresses());
  }

  /** A client of all nodes that waits so long for a response. */
  public QuorumkeepClient client(String name, Duration deadline) {
    return client(name, addresses(), deadline);
  }

  /** A client of some nodes that waits so long for a response. */
  public QuorumkeepClient client(String name, String addresses, Duration deadline) {
    return builder(name, addresses).retrieveDeadline(deadline).adminDeadline(deadline).build();
  }

  /** A client of some nodes. */
  public QuorumkeepClient client(String name, String addresses) {
    return builder(name, addresses).build();
  }

  private QuorumkeepClientBuilder builder(String name, String addresses) {
    return defaultClient(name, addresses).discoverMembers(false);
  }

  /**
   * A client with all defaults. Unlike the others here, it also calls the members that it
   * discovers.
   */
  public QuorumkeepClientBuilder defaultClient(String name, String addresses) {
    return QuorumkeepClient.builder()
        .nodes(addresses)
        .identity(clientCertificate(name), clientKey(name))
        .trust(clientCa());
  }

  /** The node that leads, as the others say. */
  public NodeProcess leader() {
    List<NodeProcess> found = new ArrayList<>();
    Await.until(
        "a node leads",
        ELECTION_TIMEOUT,
        () -> {
          nodes.stream()
              .filter(node -> node.isAlive() && isLeader(node))
              .findFirst()
              .ifPresent(found::add);
          return !found.isEmpty();
        });
    return found.get(0);
  }

  private static boolean isLeader(NodeProcess node) {
    return node.metric("quorumkeep_raft_is_leader") > 0;
  }

  @Override
  public void close() {
    launcher.release();
    Stream.concat(nodes.stream(), successors.stream())
        .filter(NodeProcess::isAlive)
        .forEach(NodeProcess::kill);
  }

  /** Deletes a directory with all that is in it, if it is there. */
  public static void delete(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  private Path pkiDirectory() {
    return directory.resolve("pki");
  }

  private void layOut(ClusterOptions options) throws IOException {
    Files.createDirectories(directory);
    pki.createCas(TRUST_DOMAIN);
    addClient(ADMIN);
    pki.createRecoveryKey();
    Path passphrase = directory.resolve("passphrase");
    Files.writeString(passphrase, PassphraseSeal.PUBLIC_PASSPHRASE);
    Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
    List<Integer> ports = Ports.free(options.nodes() * PORTS_FOR_EACH_NODE);
    StringBuilder members = new StringBuilder();
    for (int i = 0; i < options.nodes(); i++) {
      int at = i * PORTS_FOR_EACH_NODE;
      members.append(member(i + 1, ports.get(at), ports.get(at + 1)));
    }
    for (int i = 0; i < options.nodes(); i++) {
      int at = i * PORTS_FOR_EACH_NODE;
      String name = "node-" + (i + 1);
      Path home = Files.createDirectories(directory.resolve(name));
      pki.addNode(name);
      Files.writeString(
          home.resolve(CONFIGURATION),
          config(name, members.toString(), ports.get(at + 2), options));
      add(home, ports.get(at + 1), ports.get(at + 2), options);
    }
  }

  static String member(String name, String peerAddress, String clientAddress) {
    return String.format(
        Locale.ROOT,
        "  - {node: %s, peerAddress: \"%s\", clientAddress: \"%s\"}\n",
        name,
        peerAddress,
        clientAddress);
  }

  private static String config(
      String name, String members, int operationsPort, ClusterOptions options) {
    String audit =
        options.kafka() == null
            ? ""
            : "audit: {kafka: {bootstrapServers: \"" + options.kafka() + "\"}}\n";
    return String.format(
        Locale.ROOT,
        """
        node: %1$s
        cluster: {name: local, trustDomain: %2$s}
        dataDirectory: data
        members:
        %3$sclient:
          certificate: ../pki/nodes/%1$s/server.pem
          privateKey: ../pki/nodes/%1$s/server.key
          clientCa: ../pki/client-ca.pem
        peer:
          certificate: ../pki/nodes/%1$s/peer.pem
          privateKey: ../pki/nodes/%1$s/peer.key
          clusterCa: ../pki/cluster-ca.pem
        operations: {listen: "127.0.0.1:%4$d"}
        seal: {passphraseFile: ../passphrase}
        bootstrap: {admin: "%5$s"}
        limits: {maxStreamsPerConnection: 4096}
        # For trying things out, also where the directory for temporary files is in memory.
        raft: {allowNonDurableDirectories: true}
        archive: {recipients: [../pki/recovery.pem]}
        %6$s\
        """,
        name,
        TRUST_DOMAIN,
        members,
        operationsPort,
        principal(ADMIN),
        audit);
  }
}
