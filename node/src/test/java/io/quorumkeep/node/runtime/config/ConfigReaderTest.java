// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.audit.export.PublisherSettings;
import io.quorumkeep.node.server.setup.NodeSettings;
import io.quorumkeep.node.state.store.rocksdb.RocksTuning;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigReaderTest {
  private static final Pattern RANGE = Pattern.compile(" from (\\d+[a-z]*) to (\\d+[a-z]*)");
  private static final String MINIMAL =
      """
      node: node-1
      cluster: {trustDomain: quorumkeep.local}
      members:
        - {node: node-1, peerAddress: "127.0.0.1:7444", clientAddress: "127.0.0.1:7443"}
        - {node: node-2, peerAddress: "127.0.0.1:7454", clientAddress: "127.0.0.1:7453"}
      client: {certificate: pki/server.pem, privateKey: pki/server.key, clientCa: pki/client-ca.pem}
      peer: {certificate: pki/peer.pem, privateKey: pki/peer.key, clusterCa: pki/cluster-ca.pem}
      seal: {passphraseFile: passphrase}
      """;
  private static final String FULL =
      """
      node: node-2
      cluster: {name: demo, trustDomain: example.org}
      dataDirectory: /var/lib/quorumkeep
      members:
        - {node: node-1, peerAddress: "a.example:1", clientAddress: "a.example:2"}
        - {node: node-2, peerAddress: "[::1]:3", clientAddress: "b.example:4"}
      client:
        listen: "0.0.0.0:5"
        certificate: pki/server.pem
        privateKey: pki/server.key
        clientCa: pki/client-ca.pem
      peer:
        listen: "0.0.0.0:6"
        certificate: pki/peer.pem
        privateKey: pki/peer.key
        clusterCa: pki/cluster-ca.pem
      http: {listen: "0.0.0.0:8", allowTls12: true, awsAccountId: "012345678901"}
      kmip: {listen: "0.0.0.0:9", allowTls12: true, opaqueEncryption: true}
      issuers:
        - name: pods
          issuer: https://kubernetes.default.svc
          audience: quorumkeep
          keysUrl: https://kubernetes.default.svc/openid/v1/jwks
          ca: pki/client-ca.pem
          tokenFile: pin
          rules: [{claims: {sub: "pod:{name}"}, principal: "spiffe://example.org/pods/{name}"}]
      operations: {listen: "0.0.0.0:7"}
      seal:
        passphraseFile: passphrase
        unsealKey: pki/unseal.pem
        tokens:
          - {library: pki/pkcs11.so, slot: 12, key: root-2, pinFile: pin}
          - {library: pki/pkcs11.so, pinFile: pin}
      bootstrap:
        admin: "spiffe://example.org/people/admin"
        abandonCluster: 0b9f6a52-7c1e-4d38-9a40-5e2f8c7d1b63
        joinOnly: true
      audit:
        kafka:
          bootstrapServers: "k1:9092,k2:9092"
          topic: audit
          properties: {security.protocol: SSL, ssl.endpoint.identification.algorithm: https}
          createTopic: {replicas: 5, minInSyncReplicas: 3}
          publishFromFollower: false
        outboxMaxRecords: 1000
        retention: 2h
        retentionMaxRecords: 100000
        checkpointFile: /var/log/checkpoints
        checkpointTopic: checkpoints
        witnesses:
          - url: https://witness.example.org:7447
            key: w+680f52bc+BAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
            ca: pki/client-ca.pem
        witnessesAtStart: 0
      limits:
        maxBatchCommands: 1
        maxBatchesInFlight: 3
        maxBatchDelay: 0ms
        maxPendingCommands: 4
        requestTimeout: 5s
        maxMessageBytes: 65536
        maxMetadataBytes: 4096
        maxStreamsPerConnection: 8
        maxConnectionAge: 2h
        maxConnectionAgeGrace: 9s
        permitKeepAliveTime: 10s
        handshakeTimeout: 1500ms
        maxConnections: 100
      grpc: {refuseBearerTokens: true}
      proxyProtocol: {from: [192.0.2.0/24]}
      raft:
        electionTimeoutMin: 150ms
        electionTimeoutMax: 300ms
        snapshotThreshold: 1000
        segmentSizeBytes: 1048576
        allowNonDurableDirectories: true
        maxClockOffset: 2s
      store:
        blockCacheBytes: 268435456
        rowCacheBytes: 134217728
        cachedKeys: 250000
        maxHealsPerDay: 5
      archive:
        recipients: [pki/recovery-1.pem, pki/recovery-2.pem]
      erasure:
        schedule: daily
      """;

  @TempDir Path directory;

  @BeforeEach
  void createFiles() throws IOException {
    Files.createDirectory(directory.resolve("pki"));
    for (String name :
        List.of(
            "pki/server.pem",
            "pki/server.key",
            "pki/client-ca.pem",
            "pki/peer.pem",
            "pki/peer.key",
            "pki/cluster-ca.pem",
            "pki/recovery-1.pem",
            "pki/recovery-2.pem",
            "pki/pkcs11.so",
            "pki/unseal.pem",
            "pin",
            "passphrase")) {
      Files.createFile(directory.resolve(name));
    }
  }

  @Test
  void givenOnlyWhatIsRequired_whenRead_thenDefaultsAreFilledIn() {
    NodeConfig config = read(MINIMAL, Map.of());

    assertThat(config.cluster().name()).isEqualTo("quorumkeep");
    assertThat(config.dataDirectory()).isEqualTo(directory.resolve("data/node-1"));
    assertThat(config.client().listen()).hasToString("127.0.0.1:7443");
    assertThat(config.peer().listen()).hasToString("127.0.0.1:7444");
    assertThat(config.operations().listen()).hasToString("127.0.0.1:7445");
    assertThat(config.client().certificate()).isEqualTo(directory.resolve("pki/server.pem"));
    assertThat(config.seal().passphraseFile()).isEqualTo(directory.resolve("passphrase"));
    assertThat(config.bootstrap().admin()).isNull();
    assertThat(config.audit())
        .isEqualTo(
            new NodeConfig.Audit(
                null,
                new NodeConfig.AuditFile(
                    directory.resolve("data/node-1/audit.ndjson"), 1L << 30, 30),
                50_000_000,
                Duration.ofDays(30),
                100_000_000,
                new NodeConfig.Evidence(
                    directory.resolve("data/node-1/checkpoints"), null, List.of(), 1)));
    assertThat(config.limits())
        .isEqualTo(
            new NodeConfig.Limits(
                1024,
                1,
                Duration.ofMillis(180),
                16384,
                Duration.ofSeconds(10),
                262144,
                8192,
                128,
                Duration.ofMinutes(30),
                Duration.ofSeconds(30),
                Duration.ofSeconds(5),
                Duration.ofSeconds(5),
                2_048));
    assertThat(config.raft())
        .isEqualTo(
            new NodeConfig.Raft(
                Duration.ofMillis(500),
                Duration.ofMillis(700),
                100000,
                16777216,
                false,
                Duration.ofSeconds(10)));
    assertThat(config.archive().recipients()).isEmpty();
    assertThat(config.erasure().daily()).isFalse();
    assertThat(config.self().peerAddress().port()).isEqualTo(7444);
  }

  @Test
  void givenEveryKey_whenRead_thenEachIsTaken() {
    NodeConfig config = read(FULL, Map.of());

    assertThat(config)
        .isEqualTo(
            new NodeConfig(
                "node-2",
                new NodeConfig.Cluster("demo", "example.org"),
                Path.of("/var/lib/quorumkeep"),
                List.of(
                    new NodeConfig.Member(
                        "node-1", new HostAndPort("a.example", 1), new HostAndPort("a.example", 2)),
                    new NodeConfig.Member(
                        "node-2", new HostAndPort("::1", 3), new HostAndPort("b.example", 4))),
                new NodeConfig.ClientPlane(
                    new HostAndPort("b.example", 4),
                    new HostAndPort("0.0.0.0", 5),
                    directory.resolve("pki/server.pem"),
                    directory.resolve("pki/server.key"),
                    directory.resolve("pki/client-ca.pem")),
                List.of("192.0.2.0/24"),
                new NodeConfig.Grpc(true),
                new NodeConfig.Http(new HostAndPort("0.0.0.0", 8), true, "012345678901"),
                new NodeConfig.Kmip(new HostAndPort("0.0.0.0", 9), true, true),
                List.of(issuer()),
                new NodeConfig.PeerPlane(
                    new HostAndPort("::1", 3),
                    new HostAndPort("0.0.0.0", 6),
                    directory.resolve("pki/peer.pem"),
                    directory.resolve("pki/peer.key"),
                    directory.resolve("pki/cluster-ca.pem")),
                new NodeConfig.Operations(new HostAndPort("0.0.0.0", 7)),
                new NodeConfig.SealSettings(
                    directory.resolve("passphrase"),
                    directory.resolve("pki/unseal.pem"),
                    List.of(token(12, "root-2"), token(0, "quorumkeep-node-2")),
                    new KmsSettings(List.of(), Duration.ofSeconds(5), Duration.ofMinutes(10))),
                new NodeConfig.Bootstrap(
                    "spiffe://example.org/people/admin",
                    "0b9f6a52-7c1e-4d38-9a40-5e2f8c7d1b63",
                    true),
                new NodeConfig.Audit(
                    new NodeConfig.Kafka(
                        "k1:9092,k2:9092",
                        "audit",
                        Map.of(
                            "security.protocol",
                            "SSL",
                            "ssl.endpoint.identification.algorithm",
                            "https"),
                        new NodeConfig.NewTopic(5, 3),
                        false),
                    new NodeConfig.AuditFile(
                        Path.of("/var/lib/quorumkeep/audit.ndjson"), 1L << 30, 30),
                    1000,
                    Duration.ofHours(2),
                    100_000,
                    new NodeConfig.Evidence(
                        Path.of("/var/log/checkpoints"),
                        "checkpoints",
                        List.of(
                            new NodeConfig.WitnessAddress(
                                "https://witness.example.org:7447",
                                "w+680f52bc+BAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",
                                directory.resolve("pki/client-ca.pem"))),
                        0)),
                new NodeConfig.Limits(
                    1,
                    3,
                    Duration.ZERO,
                    4,
                    Duration.ofSeconds(5),
                    65536,
                    4096,
                    8,
                    Duration.ofHours(2),
                    Duration.ofSeconds(9),
                    Duration.ofSeconds(10),
                    Duration.ofMillis(1500),
                    100),
                new NodeConfig.Raft(
                    Duration.ofMillis(150),
                    Duration.ofMillis(300),
                    1000,
                    1048576,
                    true,
                    Duration.ofSeconds(2)),
                new NodeConfig.Store(268435456, 134217728, 250000, 5),
                new NodeConfig.Archive(
                    List.of(
                        directory.resolve("pki/recovery-1.pem"),
                        directory.resolve("pki/recovery-2.pem"))),
                new NodeConfig.Erasure(true),
                new NodeConfig.Kubernetes(null, null),
                new NodeConfig.Site(null, null)));
  }

  @Test
  void givenEnvironment_whenRead_thenItWinsOverTheFile() {
    NodeConfig config =
        read(
            MINIMAL,
            Map.of(
                "QUORUMKEEP_NODE", "node-9",
                "QUORUMKEEP_MEMBERS",
                    "[{node: node-9, peerAddress: \"h:1\", clientAddress: \"h:2\"}]",
                "QUORUMKEEP_LIMITS_REQUEST_TIMEOUT", "3s",
                "QUORUMKEEP_RAFT_ALLOW_NON_DURABLE_DIRECTORIES", "true",
                "QUORUMKEEP_AUDIT_KAFKA_BOOTSTRAP_SERVERS", "k:9092",
                "QUORUMKEEP_AUDIT_KAFKA_PROPERTIES", "{security.protocol: SSL}",
                "QUORUMKEEP_AUDIT_KAFKA_CREATE_TOPIC_REPLICAS", "2",
                "QUORUMKEEP_DATA_DIRECTORY", "elsewhere",
                "QUORUMKEEP_CLUSTER_NAME", "",
                "QUORUMKEEP_SERVICE_HOST", "10.0.0.1"));

    assertThat(config.node()).isEqualTo("node-9");
    assertThat(config.self().clientAddress()).hasToString("h:2");
    assertThat(config.limits().requestTimeout()).isEqualTo(Duration.ofSeconds(3));
    assertThat(config.raft().allowNonDurableDirectories()).isTrue();
    assertThat(config.audit().kafka())
        .isEqualTo(
            new NodeConfig.Kafka(
                "k:9092",
                "quorumkeep.audit.v1",
                Map.of("security.protocol", "SSL"),
                new NodeConfig.NewTopic(2, 2),
                true));
    assertThat(config.dataDirectory()).isEqualTo(directory.resolve("elsewhere"));
    assertThat(config.cluster().name()).isEqualTo("quorumkeep");
  }

  @Test
  void givenManyMistakes_whenRead_thenAllAreReportedWithTheirKeys() {
    String yaml =
        """
        node: Node_1
        cluster: {name: demo, trustDomian: x}
        members: [{node: node-1, peerAddress: nowhere, clientAddress: "h:0"}, 5]
        client: {certificate: missing.pem, privateKey: [1], clientCa: pki/client-ca.pem}
        peer: here
        limits: {maxBatchCommands: many, requestTimeout: 31s, maxMessageBytes: 1}
        raft: {allowNonDurableDirectories: perhaps, electionTimeoutMin: 2s}
        audit: {kafka: {topic: "no spaces", properties: {a: [1]}}}
        logging: debug
        """;

    assertThat(problems(yaml, Map.of("QUORUMKEEP_RAFT_SNAPSHOT_THRESHOLD", "soon")))
        .contains(
            "node (line 1): expected 1 to 63 characters of a-z, 0-9 and \"-\", found \"Node_1\"",
            "cluster.trustDomain (line 2): missing; expected a SPIFFE trust domain, such as"
                + " quorumkeep.local",
            "cluster.trustDomian (line 2): unknown key; did you mean trustDomain?",
            "members[0].peerAddress (line 3): expected host:port, found \"nowhere\"",
            "members[0].clientAddress (line 3): expected host:port, found \"h:0\"",
            "members[1] (line 3): expected a mapping, found \"5\"",
            "client.certificate (line 4): there is no file " + directory.resolve("missing.pem"),
            "client.privateKey (line 4): expected a path, found a list",
            "peer (line 5): expected a mapping, found \"here\"",
            "peer.certificate (line 5): missing; expected a file path",
            "seal.tokens: missing; expected tokens, unsealKey or passphraseFile, or a KMS key in"
                + " transit, awsKms, gcpKms or azureKeyVault",
            "audit.kafka.bootstrapServers (line 8): missing; expected a comma-separated list of"
                + " host:port",
            "audit.kafka.topic (line 8): expected a Kafka topic of letters, digits, \".\", \"_\""
                + " and \"-\", found \"no spaces\"",
            "audit.kafka.properties.a (line 8): expected a single value",
            "limits.maxBatchCommands (line 6): expected a whole number from 1 to 65536, found"
                + " \"many\"",
            "limits.requestTimeout (line 6): expected a duration from 100ms to 30s with its unit"
                + " (ms, s, m, h or d), such as 10s, found \"31s\"",
            "limits.maxMessageBytes (line 6): expected a whole number of bytes from 4096 to"
                + " 4194304, found \"1\"",
            "raft.allowNonDurableDirectories (line 7): expected true or false, found \"perhaps\"",
            "raft.snapshotThreshold (from QUORUMKEEP_RAFT_SNAPSHOT_THRESHOLD): expected a whole"
                + " number from 100 to 1000000000, found \"soon\"",
            "raft.electionTimeoutMin (line 7): expected a value below raft.electionTimeoutMax")
        .anyMatch(
            problem -> problem.startsWith("logging (line 9): unknown key; expected one of node,"));
  }

  @Test
  void givenMembersThatDoNotFit_whenRead_thenRefused() {
    String yaml =
        MINIMAL
            .replace("node: node-1\ncluster", "node: node-3\ncluster")
            .replace("node: node-2", "node: node-1")
            .replace("7454", "7444");

    assertThat(problems(yaml, Map.of()))
        .containsExactly(
            "client.address (line 6): missing; expected host:port, because no member has the name"
                + " of this node",
            "peer.address (line 7): missing; expected host:port, because no member has the name of"
                + " this node",
            "members (line 3): duplicate name node-1",
            "members (line 3): duplicate peerAddress 127.0.0.1:7444");
  }

  @Test
  void givenKeysThatContradict_whenRead_thenRefused() {
    String yaml =
        MINIMAL
            + """
            bootstrap: {admin: "spiffe://elsewhere/admin"}
            limits: {maxBatchCommands: 100, maxPendingCommands: 99}
            audit:
              kafka:
                bootstrapServers: "k:1"
                properties: {acks: "0"}
                createTopic: {replicas: 1}
              file: {path: /a}
            """;

    assertThat(problems(yaml, Map.of()))
        .containsExactlyInAnyOrder(
            "bootstrap.admin (line 9): expected an ID in the trust domain:"
                + " spiffe://quorumkeep.local/…",
            "limits.maxPendingCommands (line 10): expected at least limits.maxBatchCommands",
            "audit.kafka.properties (line 14): expected client.id, compression.type,"
                + " connections.max.idle.ms, metadata.max.age.ms, transactional.id.prefix,"
                + " or names that begin with security., ssl. or"
                + " sasl., found acks",
            "audit.kafka.createTopic.minInSyncReplicas (line 15): expected at most replicas",
            "audit.file (line 16): set either audit.kafka or audit.file, not both");
  }

  @Test
  void givenRecipientsThatCannotBe_whenRead_thenRefused() {
    assertThat(problems(MINIMAL + "archive: {recipients: [pki/none.pem]}\n", Map.of()))
        .contains(
            "archive.recipients (line 9): there is no file " + directory.resolve("pki/none.pem"));
    assertThat(problems(MINIMAL + "archive: {recipients: passphrase}\n", Map.of()))
        .contains(
            "archive.recipients (line 9): expected a list of paths, such as [a.pem, b.pem], found"
                + " \"passphrase\"");
    assertThat(problems(MINIMAL + "archive: {recipients: [{a: b}]}\n", Map.of()))
        .contains(
            "archive.recipients (line 9): expected a list of paths, such as [a.pem, b.pem], found a"
                + " mapping");
    assertThat(
            read(MINIMAL, Map.of("QUORUMKEEP_ARCHIVE_RECIPIENTS", "[pki/recovery-2.pem]"))
                .archive()
                .recipients())
        .containsExactly(directory.resolve("pki/recovery-2.pem"));
  }

  @Test
  void givenTokensWithTheSameKey_whenRead_thenRefused() {
    String yaml =
        MINIMAL.replace(
            "passphraseFile: passphrase",
            "tokens: [{library: passphrase, pinFile: pin}, {library: passphrase, pinFile: pin}]");

    assertThat(problems(yaml, Map.of()))
        .containsExactly("seal.tokens (line 8): expected a different key for each");
  }

  /** Each of them is something else to most readers of YAML. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "0123456",
        "1e5",
        "0042",
        "2026.10",
        "0x1F",
        "1_000",
        "yes",
        "no",
        "on",
        "off",
        "true",
        "True",
        "~",
        "null",
        "12:30:45",
        "2026-12-24",
        ".5",
        "+1",
        "1.0",
        "1.",
        "-0",
        ".inf",
        ".NaN",
        "=",
        "0o17",
        "0b11",
        "99999999999999999999",
        "1e-7",
        "C:\\keys"
      })
  void givenTextThatLooksLikeSomethingElse_whenRead_thenItStaysAsTyped(String typed) {
    String kafka = "audit: {kafka: {bootstrapServers: \"k:1\"}}\n";
    String properties =
        """
        audit:
          kafka:
            bootstrapServers: k:1
            properties:
              ssl.keystore.password: TYPED
              ssl.TYPED: x
              ssl.key.password: 'TYPED' # in quotes
        """
            .replace("TYPED", typed);

    assertThat(kafkaProperties(read(MINIMAL + properties, Map.of())))
        .containsExactlyInAnyOrderEntriesOf(
            Map.of("ssl.keystore.password", typed, "ssl." + typed, "x", "ssl.key.password", typed));
    assertThat(
            kafkaProperties(
                read(
                    MINIMAL + kafka,
                    Map.of(
                        "QUORUMKEEP_AUDIT_KAFKA_PROPERTIES",
                        "{ssl.keystore.password: " + typed + "}"))))
        .containsExactly(Map.entry("ssl.keystore.password", typed));
  }

  private static Map<String, String> kafkaProperties(NodeConfig config) {
    return Objects.requireNonNull(config.audit().kafka()).properties();
  }

  @Test
  void givenNamesThatLookLikeNumbers_whenRead_thenTheyStayAsTyped() {
    NodeConfig config =
        read(
            MINIMAL
                .replace("node: node-1", "node: 0042")
                .replace("{trustDomain: quorumkeep.local}", "{name: 2026.10, trustDomain: 1e5}")
                .replace(
                    "passphraseFile: passphrase",
                    "tokens: [{library: pki/pkcs11.so, slot: 0x1F, key: 0042, pinFile: pin}]"),
            Map.of());

    assertThat(config.self().node()).isEqualTo("0042");
    assertThat(config.cluster()).isEqualTo(new NodeConfig.Cluster("2026.10", "1e5"));
    assertThat(config.seal().tokens()).containsExactly(token(31, "0042"));
  }

  @ParameterizedTest
  @CsvSource({
    "1000, 1000",
    "1_000, 1000",
    "0x3E8, 1000",
    "0b1111101000, 1000",
    "+1000, 1000",
    "1e+03, 1000",
    "1000.0, 1000",
    "01888, 1888"
  })
  void givenNumberInAnyForm_whenANumberIsWanted_thenItIsOne(String typed, long number) {
    assertThat(read(MINIMAL + "raft: {snapshotThreshold: " + typed + "}\n", Map.of()).raft())
        .returns(number, NodeConfig.Raft::snapshotThreshold);
  }

  @Test
  void givenFlagOrScheduleInAnyForm_whenRead_thenItIsUnderstood() {
    for (String yes : List.of("true", "True", "yes", "on", "\"true\"")) {
      assertThat(read(MINIMAL + "raft: {allowNonDurableDirectories: " + yes + "}", Map.of()).raft())
          .returns(true, NodeConfig.Raft::allowNonDurableDirectories);
    }
    assertThat(read(MINIMAL + "erasure: {schedule: off}", Map.of()).erasure().daily()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"3M", "90 days", "PT5M", "300", "1h30m", "5 s", "1.5h"})
  void givenSpanWithoutAPlainMeaning_whenRead_thenTheUnitsAreNamed(String typed) {
    assertThat(problems(MINIMAL + "limits: {maxConnectionAge: " + typed + "}\n", Map.of()))
        .singleElement()
        .asString()
        .contains("its unit (ms, s, m, h or d), such as 30m, found \"" + typed + "\"");
  }

  @Test
  void givenNumberThatCouldBeOctal_whenRead_thenRefused() {
    assertThat(problems(MINIMAL + "raft: {snapshotThreshold: 01750}\n", Map.of()))
        .containsExactly(
            "raft.snapshotThreshold (line 9): write 01750 without leading zeros, because it"
                + " could be octal");
  }

  @ParameterizedTest
  @ValueSource(strings = {"#secret", "&secret", "!secret", "!secret x"})
  void givenTextThatYamlTakesAway_whenRead_thenItIsToldToQuoteIt(String typed) {
    assertThat(
            problems(
                MINIMAL
                    + "audit:\n  kafka:\n    bootstrapServers: k:1\n    properties:\n"
                    + "      ssl.key.password: "
                    + typed
                    + "\n",
                Map.of()))
        .containsExactly(
            "audit.kafka.properties.ssl.key.password (line 13): text that begins with #, & or !"
                + " needs quotes");
  }

  @Test
  void givenKeysWithNothingBehindThem_whenRead_thenTheyCountAsNotSet() {
    String empty =
        """
        audit:
        limits: {}
        raft: []
        store: {cachedKeys: "", blockCacheBytes: , rowCacheBytes: ~}
        archive: {recipients: []}
        dataDirectory: ""
        bootstrap:
          admin: # nobody
        """;

    assertThat(read(MINIMAL + empty, Map.of())).isEqualTo(read(MINIMAL, Map.of()));
    assertThat(read(MINIMAL + "audit:\n  kafka:\n  file:\n", Map.of()))
        .isEqualTo(read(MINIMAL, Map.of()));
  }

  @Test
  void givenEmptyTextForAProperty_whenRead_thenItIsOne() {
    String property = "ssl.endpoint.identification.algorithm";

    assertThat(
            kafkaProperties(
                read(
                    MINIMAL
                        + "audit: {kafka: {bootstrapServers: \"k:1\", properties: {"
                        + property
                        + ": ''}}}",
                    Map.of())))
        .containsExactly(Map.entry(property, ""));
  }

  @Test
  void givenEmptyVariables_whenRead_thenTheyCountAsNotSet() {
    Map<String, String> empty = new TreeMap<>();
    ConfigParseContext source = ConfigReader.newSource(directory.resolve("node.yaml"), Map.of());
    read(FULL, source);
    source.keys().keySet().forEach(key -> empty.put(ConfigParseContext.variableName(key), ""));

    assertThat(empty).containsKey("QUORUMKEEP_AUDIT_KAFKA_TOPIC");
    assertThat(read(MINIMAL, empty)).isEqualTo(read(MINIMAL, Map.of()));
  }

  @Test
  @Tag("slow")
  void givenEachEndOfEachRange_whenAccepted_thenThePartsOfTheNodeAcceptItToo() {
    ConfigParseContext source = ConfigReader.newSource(directory.resolve("node.yaml"), Map.of());
    read(MINIMAL, source);
    List<Map<String, String>> ends = new ArrayList<>();
    for (String key : source.keys().keySet()) {
      String variable = ConfigParseContext.variableName(key);
      Matcher range = RANGE.matcher(problems(MINIMAL, Map.of(variable, "?")).toString());
      if (range.find()) {
        ends.add(Map.of(variable, range.group(1)));
        ends.add(Map.of(variable, range.group(2)));
      }
    }
    ends.removeIf(end -> !problems(MINIMAL, end).isEmpty());

    assertThat(ends)
        .hasSizeGreaterThan(40)
        .allSatisfy(end -> {
          NodeConfig config = read(MINIMAL, end);
          assertThat(NodeSettings.raftSettings(config)).isNotNull();
          assertThat(NodeSettings.batchSettings(config)).isNotNull();
          assertThat(NodeSettings.apiLimits(config.limits())).isNotNull();
          assertThat(RocksTuning.DEFAULT.withBlockCache(config.store().blockCacheBytes()))
              .isNotNull();
          assertThat(PublisherSettings.standard(config.audit().outboxMaxRecords())).isNotNull();
        });
  }

  /** Kubernetes makes them in each pod, for each service of the namespace. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "QUORUMKEEP",
        "QUORUMKEEP_CLIENT",
        "QUORUMKEEP_AUDIT",
        "QUORUMKEEP_AUDIT_KAFKA",
        "QUORUMKEEP_AUDIT_KAFKA_TOPIC",
        "QUORUMKEEP_AUDIT_KAFKA_CREATE_TOPIC",
        "QUORUMKEEP_PEER",
        "QUORUMKEEP_CLIENT_LISTEN",
        "QUORUMKEEP_SEAL_TOKENS",
        "QUORUMKEEP_MEMBERS"
      })
  void givenVariablesOfAService_whenRead_thenTheyAreLeftAlone(String service) {
    String at = service + "_PORT_7443_TCP";
    Map<String, String> variables =
        Map.of(
            service + "_SERVICE_HOST",
            "10.0.0.1",
            service + "_SERVICE_PORT",
            "7443",
            service + "_SERVICE_PORT_CLIENT",
            "7443",
            service + "_PORT",
            "tcp://10.0.0.1:7443",
            at,
            "tcp://10.0.0.1:7443",
            at + "_PROTO",
            "tcp",
            at + "_PORT",
            "7443",
            at + "_ADDR",
            "10.0.0.1");

    assertThat(read(MINIMAL, variables)).isEqualTo(read(MINIMAL, Map.of()));
  }

  @Test
  void givenValuesThatAreSharedByName_whenRead_thenTheyAreWhereTheirNameIs() {
    String yaml =
        MINIMAL
                .replace("clientCa: ", "clientCa: &ca ")
                .replace("clusterCa: pki/cluster-ca.pem", "clusterCa: *ca")
            + """
            limits: &itself {<<: *itself, maxBatchCommands: 7}
            raft: {<<: [{snapshotThreshold: 200}, {snapshotThreshold: 300}], electionTimeoutMin: 1s,
              electionTimeoutMax: 2s}
            """;

    NodeConfig config = read(yaml, Map.of());

    assertThat(config.peer().clusterCa()).isEqualTo(directory.resolve("pki/client-ca.pem"));
    assertThat(config.limits().maxBatchCommands()).isEqualTo(7);
    assertThat(config.raft().snapshotThreshold()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\ufeff%s", "---\n%s", "---\n---\n%s...\n", "%s---\n", "# a\n\t\n%s\t\n"})
  void givenFileAsPeopleSaveIt_whenRead_thenItSaysTheSame(String form) throws IOException {
    NodeConfig expected = read(MINIMAL, Map.of());
    String text = form.replace("%s", MINIMAL);

    assertThat(read(text, Map.of())).isEqualTo(expected);
    assertThat(read(text.replace("\n", "\r\n"), Map.of())).isEqualTo(expected);
    Path file = directory.resolve("node.yaml");
    for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      String marked = text.startsWith("\ufeff") ? text : "\ufeff" + text;
      Files.write(file, marked.getBytes(charset));
      assertThat(ConfigReader.read(file, Map.of())).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'a: b\nc:\n\td: e\n', a tab in line 3; use spaces",
    "'a:\n  b: c\n\td: e\n', a tab in line 3; use spaces",
    "'a:\n\u00a0\u00a0b: c\n', a special space (U+00A0) in line 2; use ordinary ones",
    "'a: b\n---\nc: d\n', another document begins in line 3; expected only one",
    "'a: \"b\nc: d\n', 'line 3: not valid YAML: found unexpected end of stream, in the element"
        + " that starts in line 1'",
    "'a: *secret\n', line 1: text that begins with * needs quotes",
    "'a: \"C:\\data\"\n', 'line 1: text with a backslash needs single quotes, not double ones'",
    "'a:\n    b: c\n  d: e\n', 'line 3: the indentation matches no line above, or there is text"
        + " after a quoted string, in the element that starts in line 1'"
  })
  void givenTextThatIsNotYaml_whenRead_thenTheReasonAndTheLineAreNamed(String yaml, String why) {
    String text = yaml.replace("\\n", "\n").replace("\\t", "\t");

    assertThat(problems(text, Map.of())).containsExactly("the file: " + why);
  }

  @Test
  void givenFileOfAnotherCharset_whenRead_thenTheLineIsNamed() throws IOException {
    Path file = directory.resolve("node.yaml");
    Files.write(file, "node: a\n# für später\n".getBytes(StandardCharsets.ISO_8859_1));

    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> ConfigReader.read(file, Map.of()))
        .withMessageContaining("a character in line 2 is not UTF-8; save the file as UTF-8");
  }

  @Test
  void givenKeyInTheWrongPlace_whenRead_thenTheRightOneIsNamed() {
    assertThat(problems(MINIMAL + "requestTimeout: 3s\ncluster.name: demo\n", Map.of()))
        .containsExactly(
            "requestTimeout (line 9): unknown key; it belongs below limits",
            "cluster.name (line 10): unknown key; it belongs below cluster");
  }

  @Test
  void givenMisspeltVariable_whenRead_thenRefusedWithTheRightOne() {
    assertThat(problems(MINIMAL, Map.of("QUORUMKEEP_LIMITS_REQUEST_TIMEOT", "1s")))
        .containsExactly(
            "QUORUMKEEP_LIMITS_REQUEST_TIMEOT: unknown variable; did you mean"
                + " QUORUMKEEP_LIMITS_REQUEST_TIMEOUT?");
  }

  @Test
  void givenTextThatIsNotYaml_whenRead_thenTheLineIsNamed() {
    assertThat(problems("node: a\nnode: b\n", Map.of()))
        .contains("node (line 1): duplicate key in line 2");
    assertThat(problems("a: [1\nb: 2\n", Map.of())).hasSize(1);
    assertThat(problems("- a\n", Map.of()))
        .containsExactly("the file: expected a mapping, with lines such as \"node: node-1\"");
    assertThat(problems("", Map.of())).contains("members: expected a list of mappings");
  }

  @Test
  void givenMissingFile_whenRead_thenItIsNamed() {
    Path missing = directory.resolve("missing.yaml");

    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> ConfigReader.read(missing, Map.of()))
        .withMessageContaining("missing.yaml");
  }

  @Test
  void givenKafkaProperties_whenPrinted_thenTheyAreRedacted() {
    NodeConfig config =
        read(
            MINIMAL
                + "audit: {kafka: {bootstrapServers: \"k:1\", properties: {sasl.p: hunter2}}}\n",
            Map.of());

    assertThat(config.toString()).contains("k:1").doesNotContain("hunter2");
  }

  @Test
  void givenEveryKey_whenTheHandbookIsRead_thenEachStandsThereWithItsVariableAndDefault()
      throws IOException {
    Path file = Files.writeString(directory.resolve("node.yaml"), FULL);
    ConfigParseContext source = ConfigReader.newSource(file, Map.of());
    ConfigReader.read(file, source);
    // No valid file has all kinds of KMS.
    Map<String, String> keys = new TreeMap<>(source.keys());
    keys.putAll(SealYaml.keysOfAllKinds(directory));
    List<String> handbook = Files.readAllLines(Path.of("../docs/reference/configuration.md"));

    assertThat(source.keys()).hasSizeGreaterThan(35);
    keys.forEach((key, defaultText) ->
        assertThat(handbook)
            .as(key)
            .anyMatch(line ->
                line.startsWith("| `" + key + "` |")
                    && line.contains(
                        defaultText.equals("required") || defaultText.equals("none")
                            ? "| " + defaultText + " |"
                            : "| `" + defaultText + "` |")));
    assertThat(handbook.stream().filter(line -> line.startsWith("| `"))).hasSize(keys.size());
  }

  @Test
  void givenWitnessElsewhereWithoutTlsAndWithADamagedKey_whenRead_thenBothAreRefused()
      throws IOException {
    String text = FULL.replace("https://witness", "http://witness").replace("680f52bc", "680f52bd");
    Path file = Files.writeString(directory.resolve("node.yaml"), text);

    assertThatThrownBy(() -> ConfigReader.read(file, Map.of()))
        .hasMessageContainingAll("starts with https://", "it is damaged");
  }

  @Test
  void parsesAndFormatsDurations() {
    for (String text : List.of("1ms", "999ms", "1s", "90s", "5m", "24h", "7d", "0ms")) {
      assertThat(DurationParser.parse(DurationParser.format(DurationParser.parse(text))))
          .isEqualTo(DurationParser.parse(text));
    }
    assertThat(DurationParser.format(Duration.ofMillis(1500))).isEqualTo("1500ms");
    assertThat(DurationParser.format(Duration.ofSeconds(90))).isEqualTo("90s");
    assertThat(DurationParser.format(Duration.ofHours(24))).isEqualTo("1d");
    for (String text : List.of("", "10", "s", "-1s", "1.5s", "1 s", "1us", "1sm")) {
      assertThatExceptionOfType(IllegalArgumentException.class)
          .as(text)
          .isThrownBy(() -> DurationParser.parse(text));
    }
  }

  private NodeConfig.Hsm token(long slot, String key) {
    return new NodeConfig.Hsm(
        directory.resolve("pki/pkcs11.so"), slot, key, directory.resolve("pin"));
  }

  private IssuerSettings issuer() {
    return new IssuerSettings(
        "pods",
        "https://kubernetes.default.svc",
        "quorumkeep",
        new IssuerSettings.JwksLocation(
            null,
            "https://kubernetes.default.svc/openid/v1/jwks",
            directory.resolve("pki/client-ca.pem"),
            directory.resolve("pin")),
        List.of(new JwtClaimRule(Map.of("sub", "pod:{name}"), "spiffe://example.org/pods/{name}")),
        false,
        IssuerSettings.LONGEST,
        JwtGroupMapping.NONE);
  }

  private NodeConfig read(String yaml, Map<String, String> environment) {
    return read(yaml, ConfigReader.newSource(directory.resolve("node.yaml"), environment));
  }

  private NodeConfig read(String yaml, ConfigParseContext source) {
    try {
      return ConfigReader.read(Files.writeString(directory.resolve("node.yaml"), yaml), source);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> problems(String yaml, Map<String, String> environment) {
    try {
      read(yaml, environment);
      return List.of();
    } catch (ConfigException e) {
      return e.problems();
    }
  }
}
