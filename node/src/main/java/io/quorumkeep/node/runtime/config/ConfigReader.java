// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.quorumkeep.common.KafkaProperties;
import io.quorumkeep.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Reads a node's configuration: one YAML file, then environment variables over it.
 *
 * <p>Unknown keys are refused, with the key that was meant. All problems are reported at once.
 * Environment variables that start with {@code QUORUMKEEP_} and set no key are refused only if they
 * look like a misspelt one: platforms make such names for their own purposes.
 */
public final class ConfigReader {
  private static final long MAX_FILE_BYTES = 1 << 20;
  private static final int MAX_MEMBERS = 9;
  private static final int MAX_RECIPIENTS = 9;
  private static final HostAndPort OPERATIONS = new HostAndPort("127.0.0.1", 7445);
  private static final String TOPIC = "quorumkeep.audit.v1";

  private ConfigReader() {}

  /**
   * Reads {@code file}.
   *
   * @param environment the process's variables, such as {@code System.getenv()}
   * @throws ConfigException with everything that is wrong
   */
  public static NodeConfig read(Path file, Map<String, String> environment) {
    return read(file, newSource(file, environment));
  }

  static ConfigParseContext newSource(Path file, Map<String, String> environment) {
    Path directory = Objects.requireNonNull(file.toAbsolutePath().normalize().getParent());
    return new ConfigParseContext(directory, environment);
  }

  static NodeConfig read(Path file, ConfigParseContext source) {
    NodeConfig config;
    try (ConfigSection root =
        new ConfigSection(source, "", tree(file, source), ConfigSection.Origin.FILE)) {
      config = nodeConfig(root);
      Rules.check(config, source);
    }
    source.checkVariables();
    if (!source.problems().isEmpty()) {
      throw new ConfigException("configuration " + file, source.problems());
    }
    return config;
  }

  private static @Nullable MappingNode tree(Path file, ConfigParseContext source) {
    try {
      if (Files.exists(file) && Files.size(file) > MAX_FILE_BYTES) {
        throw new ConfigException(
            "configuration " + file, List.of("the file is longer than 1 MiB"));
      }
      boolean standardInput = file.toString().equals("-");
      Node tree =
          source.parseFile(
              SavedText.of(standardInput ? System.in.readAllBytes() : Files.readAllBytes(file)));
      if (tree instanceof MappingNode mapping) {
        return mapping;
      }
      if (tree != null) {
        source.problem("the file", "expected a mapping, with lines such as \"node: node-1\"");
      }
    } catch (NoSuchFileException e) {
      throw new ConfigException("configuration " + file, List.of("there is no such file"));
    } catch (IOException e) {
      throw new ConfigException(
          "configuration " + file, List.of("the file cannot be read: " + e.getMessage()));
    }
    if (!source.problems().isEmpty()) {
      throw new ConfigException("configuration " + file, source.problems());
    }
    return null;
  }

  private static NodeConfig nodeConfig(ConfigSection root) {
    String node = root.text("node", TextPattern.NODE_NAME);
    NodeConfig.Cluster cluster = root.section("cluster", ConfigReader::cluster);
    Path data = root.path("dataDirectory", "data/<node>", "data/" + node);
    List<NodeConfig.Member> members = root.sections("members", ConfigReader::member);
    Optional<NodeConfig.Member> self =
        members.stream().filter(member -> member.node().equals(node)).findFirst();
    return new NodeConfig(
        node,
        cluster,
        data,
        members,
        root.section(
            "client", section -> clientPlane(section, self.map(NodeConfig.Member::clientAddress))),
        root.section("proxyProtocol", section -> section.textList("from")),
        root.section(
            "grpc", section -> new NodeConfig.Grpc(section.flag("refuseBearerTokens", false))),
        root.section("http", ConfigReader::http),
        root.section("kmip", ConfigReader::kmip),
        IssuerSettings.read(root, cluster.trustDomain()),
        root.section(
            "peer", section -> peerPlane(section, self.map(NodeConfig.Member::peerAddress))),
        root.section("operations", ConfigReader::operations),
        root.section("seal", section -> SealConfigReader.seal(section, node)),
        root.section(
            "bootstrap",
            section ->
                new NodeConfig.Bootstrap(
                    section.optionalText("admin", TextPattern.SPIFFE_ID),
                    section.optionalText("abandonCluster", TextPattern.CLUSTER_IDS),
                    section.flag("joinOnly", false))),
        root.section("audit", section -> audit(section, data)),
        root.section("limits", ConfigReader::limits),
        root.section("raft", ConfigReader::raft),
        root.section("store", ConfigReader::store),
        root.section("archive", ConfigReader::archive),
        root.section("erasure", ConfigReader::erasure),
        root.section(
            "kubernetes",
            section ->
                new NodeConfig.Kubernetes(
                    section.optionalText("statefulSet", TextPattern.NODE_NAME),
                    section.optionalText("listeners", TextPattern.NODE_NAME))),
        root.section("site", ConfigReader::site));
  }

  private static NodeConfig.Site site(ConfigSection section) {
    NodeConfig.Site site =
        new NodeConfig.Site(
            section.optionalText("name", TextPattern.SITE),
            section.optionalText("preferred", TextPattern.SITE));
    if (site.preferred() != null && site.name() == null) {
      section.problem("name", "missing; site.preferred needs the site of each node");
    }
    return site;
  }

  private static NodeConfig.Cluster cluster(ConfigSection section) {
    return new NodeConfig.Cluster(
        section.text("name", "quorumkeep", TextPattern.CLUSTER_NAME),
        section.text("trustDomain", TextPattern.TRUST_DOMAIN));
  }

  private static NodeConfig.Member member(ConfigSection section) {
    return new NodeConfig.Member(
        section.text("node", TextPattern.NODE_NAME),
        section.address("peerAddress"),
        section.address("clientAddress"));
  }

  private static NodeConfig.ClientPlane clientPlane(
      ConfigSection section, Optional<HostAndPort> own) {
    HostAndPort address = address(section, "this member's clientAddress", own);
    return new NodeConfig.ClientPlane(
        address,
        listen(section, "client.address", Optional.of(address)),
        section.file("certificate"),
        section.file("privateKey"),
        section.file("clientCa"));
  }

  private static NodeConfig.PeerPlane peerPlane(ConfigSection section, Optional<HostAndPort> own) {
    HostAndPort address = address(section, "this member's peerAddress", own);
    return new NodeConfig.PeerPlane(
        address,
        listen(section, "peer.address", Optional.of(address)),
        section.file("certificate"),
        section.file("privateKey"),
        section.file("clusterCa"));
  }

  private static NodeConfig.Http http(ConfigSection section) {
    return new NodeConfig.Http(
        section.optionalAddress("listen", "none"),
        section.flag("allowTls12", false),
        section.text(
            "awsAccountId", NodeConfig.Http.DEFAULT_AWS_ACCOUNT_ID, TextPattern.AWS_ACCOUNT_ID));
  }

  private static NodeConfig.Kmip kmip(ConfigSection section) {
    return new NodeConfig.Kmip(
        section.optionalAddress("listen", "none"),
        section.flag("allowTls12", false),
        section.flag("opaqueEncryption", false));
  }

  private static NodeConfig.Operations operations(ConfigSection section) {
    return new NodeConfig.Operations(
        listen(section, OPERATIONS.toString(), Optional.of(OPERATIONS)));
  }

  /** How others reach this node. */
  private static HostAndPort address(
      ConfigSection section, String defaultText, Optional<HostAndPort> fallback) {
    HostAndPort address = section.optionalAddress("address", defaultText);
    if (address == null && fallback.isEmpty()) {
      section.problem(
          "address", "missing; expected host:port, because no member has the name of this node");
    }
    return address == null ? fallback.orElse(OPERATIONS) : address;
  }

  /** Where to listen. */
  private static HostAndPort listen(
      ConfigSection section, String defaultText, Optional<HostAndPort> fallback) {
    HostAndPort address = section.optionalAddress("listen", defaultText);
    return address == null ? fallback.orElse(OPERATIONS) : address;
  }

  private static NodeConfig.Audit audit(ConfigSection section, Path data) {
    NodeConfig.@Nullable Kafka kafka = section.optionalSection("kafka", ConfigReader::kafka);
    String standard = data.resolve("audit.ndjson").toString();
    NodeConfig.AuditFile file =
        section.section(
            "file",
            inner ->
                new NodeConfig.AuditFile(
                    inner.path("path", "<dataDirectory>/audit.ndjson", standard),
                    inner.whole("maxBytes", 1L << 30, 0L, 1L << 40),
                    inner.integer("maxFiles", 30, 0, 100_000)));
    if (kafka != null && !file.path().toString().equals(standard)) {
      section.problem("file", "set either audit.kafka or audit.file, not both");
    }
    return new NodeConfig.Audit(
        kafka,
        file,
        section.whole("outboxMaxRecords", 50_000_000L, 1_000L, 10_000_000_000L),
        section.duration(
            "retention", Duration.ofDays(30), Duration.ofHours(1), Duration.ofDays(36_500)),
        section.whole("retentionMaxRecords", 100_000_000L, 100_000L, 10_000_000_000L),
        CheckpointConfigReader.evidence(section, data, kafka));
  }

  private static NodeConfig.Erasure erasure(ConfigSection section) {
    return new NodeConfig.Erasure(
        section.text("schedule", "off", TextPattern.ERASURE_SCHEDULE).equals("daily"));
  }

  private static NodeConfig.Kafka kafka(ConfigSection section) {
    return new NodeConfig.Kafka(
        section.text("bootstrapServers", TextPattern.SERVERS),
        section.text("topic", TOPIC, TextPattern.TOPIC),
        clientProperties(section),
        section.optionalSection("createTopic", ConfigReader::newTopic),
        section.flag("publishFromFollower", true));
  }

  private static Map<String, String> clientProperties(ConfigSection section) {
    Map<String, String> properties = section.texts("properties");
    properties.forEach((name, value) ->
        KafkaProperties.problem(name, value)
            .ifPresent(problem -> section.problem("properties", problem)));
    return properties;
  }

  private static NodeConfig.NewTopic newTopic(ConfigSection section) {
    NodeConfig.NewTopic topic =
        new NodeConfig.NewTopic(
            section.integer("replicas", 3, 1, 100),
            section.integer("minInSyncReplicas", 2, 1, 100));
    if (topic.minInSyncReplicas() > topic.replicas()) {
      section.problem("minInSyncReplicas", "expected at most replicas");
    }
    return topic;
  }

  private static NodeConfig.Limits limits(ConfigSection section) {
    Duration timeout =
        section.duration("requestTimeout", ofSeconds(10), ofMillis(100), ofSeconds(30));
    Duration longestDelay = ofMillis(Math.min(500, timeout.toMillis() / 4));
    Duration usualDelay = ofMillis(Math.min(180, longestDelay.toMillis()));
    return new NodeConfig.Limits(
        section.integer("maxBatchCommands", 1_024, 1, 65_536),
        section.integer("maxBatchesInFlight", 1, 1, 64),
        section.duration("maxBatchDelay", usualDelay, Duration.ZERO, longestDelay),
        section.integer("maxPendingCommands", 16_384, 1, 1 << 20),
        timeout,
        section.integer("maxMessageBytes", 256 << 10, 4 << 10, 4 << 20),
        section.integer("maxMetadataBytes", 8 << 10, 1 << 10, 64 << 10),
        section.integer("maxStreamsPerConnection", 128, 1, 10_000),
        section.duration("maxConnectionAge", ofMinutes(30), ofSeconds(10), ofHours(24)),
        section.duration("maxConnectionAgeGrace", ofSeconds(30), ofSeconds(1), ofMinutes(10)),
        section.duration("permitKeepAliveTime", ofSeconds(5), ofSeconds(1), ofHours(1)),
        section.duration("handshakeTimeout", ofSeconds(5), ofMillis(500), ofMinutes(1)),
        section.integer("maxConnections", 2_048, 2, 65_536));
  }

  private static NodeConfig.Raft raft(ConfigSection section) {
    Duration shortest = ofMillis(100);
    Duration longest = ofSeconds(30);
    return new NodeConfig.Raft(
        section.duration("electionTimeoutMin", ofMillis(500), shortest, longest),
        section.duration("electionTimeoutMax", ofMillis(700), shortest, longest),
        section.whole("snapshotThreshold", 100_000L, 100L, 1_000_000_000L),
        section.whole("segmentSizeBytes", 16L << 20, 1L << 20, 256L << 20),
        section.flag("allowNonDurableDirectories", false),
        section.duration("maxClockOffset", ofSeconds(10), ofSeconds(1), ofMinutes(5)));
  }

  private static NodeConfig.Store store(ConfigSection section) {
    return new NodeConfig.Store(
        section.whole("blockCacheBytes", 128L << 20, 8L << 20, 1L << 40),
        section.whole("rowCacheBytes", 384L << 20, 1L << 20, 1L << 36),
        section.integer("cachedKeys", 20_000, 1_000, 10_000_000),
        section.integer("maxHealsPerDay", 3, 0, 10_000));
  }

  private static NodeConfig.Archive archive(ConfigSection section) {
    List<Path> recipients = section.files("recipients");
    if (recipients.size() > MAX_RECIPIENTS) {
      section.problem("recipients", "expected at most " + MAX_RECIPIENTS);
    }
    return new NodeConfig.Archive(recipients);
  }

  /** What no single key can tell. */
  private static final class Rules {
    private Rules() {}

    static void check(NodeConfig config, ConfigParseContext source) {
      checkMembers(config, source);
      if (config.raft().electionTimeoutMin().compareTo(config.raft().electionTimeoutMax()) >= 0) {
        source.problem("raft.electionTimeoutMin", "expected a value below raft.electionTimeoutMax");
      }
      if (config.limits().maxPendingCommands() < config.limits().maxBatchCommands()) {
        source.problem("limits.maxPendingCommands", "expected at least limits.maxBatchCommands");
      }
      String admin = config.bootstrap().admin();
      String domain = "spiffe://" + config.cluster().trustDomain() + "/";
      if (admin != null && !admin.startsWith(domain)) {
        source.problem("bootstrap.admin", "expected an ID in the trust domain: " + domain + "…");
      }
    }

    private static void checkMembers(NodeConfig config, ConfigParseContext source) {
      List<NodeConfig.Member> members = config.members();
      if (members.size() > MAX_MEMBERS) {
        source.problem("members", "expected at most " + MAX_MEMBERS);
      }
      TreeSet<String> names = new TreeSet<>();
      TreeSet<String> addresses = new TreeSet<>();
      for (NodeConfig.Member member : members) {
        if (!names.add(member.node())) {
          source.problem("members", "duplicate name " + member.node());
        }
        if (!addresses.add(member.peerAddress().toString())) {
          source.problem("members", "duplicate peerAddress " + member.peerAddress());
        }
      }
    }
  }

  /** The environment variable that overrides a key. */
  public static String variableName(String key) {
    return ConfigParseContext.variableName(key);
  }
}
