// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.file.EncryptedFiles;
import io.quorumkeep.client.file.SignedFiles;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.conformance.ReleasedCiphertexts;
import io.quorumkeep.it.fault.FakeWallClocks;
import io.quorumkeep.it.scenario.OlderBuild;
import io.quorumkeep.it.scenario.UpgradeLoad;
import io.quorumkeep.node.InProcessNode;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.server.setup.ResourceStack;
import io.quorumkeep.node.transport.kmip.KmipTestClient;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Everything that a released build wrote, in the hands of this one. Only the ports and certificates
 * of the nodes are new, because the old ones may be taken or have ended. Tokens, credentials and
 * audit records end too, so the nodes' clocks are set to when the samples were made. The restored
 * cluster runs at today's time.
 *
 * <p>The nodes of the newest release are processes. All other nodes and all commands run in this
 * JVM, so a further release starts no further one.
 */
class ReleasedSamplesIT {
  private static final Duration VALIDITY = Duration.ofDays(30);
  private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
  private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+");
  private static final String STATE = "state.txt";
  private static final String USES = "uses.txt";

  @TempDir private Path directory;

  static List<ReleasedState> states() {
    return ReleasedState.all();
  }

  @ParameterizedTest
  @MethodSource("states")
  void givenSamplesOfReleasedState_whenThisBuildUsesThem_thenAllIsAsItWas(ReleasedState state)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path samples = state.unpackSamples(directory);
    Duration ahead =
        Duration.between(
            Instant.now(), Files.getLastModifiedTime(samples.resolve("node-3")).toInstant());
    certify(samples.resolve("pki"), ahead);
    moveNodes(samples);
    // Without the unseal key, the nodes would take its right to open the secrets away.
    ClusterOptions options =
        ClusterOptions.threeNodes()
            .withEnvironment("QUORUMKEEP_CLIENT_CLIENT_CA", clientCas(samples).toString())
            .withEnvironment(
                "QUORUMKEEP_SEAL_UNSEAL_KEY", samples.resolve("unseal-key.pem").toString());
    try (ResourceStack resources = new ResourceStack()) {
      if (hasEvidence(samples)) {
        ReleasedWitness witness = resources.add(new ReleasedWitness(samples));
        witness.assertRemembers();
        options = witness.in(options);
      }
      LocalCluster cluster =
          resources.add(LocalCluster.openOrCreate(samples, FakeWallClocks.under(options)));
      if (state.equals(ReleasedState.newest())) {
        cluster.nodes().forEach(node -> FakeWallClocks.set(node, ahead));
        assertUpgradeLosesNothing(samples, cluster, ahead);
        cluster.stop();
      } else {
        assertClusterServesInProcess(samples, cluster, options, ahead);
      }

      assertImageOpens(samples);
      assertAuditFilesAreWhole(cluster);
      assertBackupIsRestored(samples, cluster);
      assertBackupArchiveIsRestored(samples, cluster);
      assertPeopleOpenWhatIsLeft(samples, cluster);
    }
    ReleasedHosts hosts = new ReleasedHosts(samples);
    if (hosts.exist()) {
      hosts.assertCeremonyWorks();
      hosts.assertNodeIsAdded();
      hosts.assertBundlesAreRenewed();
    }
  }

  /** Under load, all nodes are upgraded, rolled back, upgraded again, and finalized. */
  private void assertUpgradeLosesNothing(Path samples, LocalCluster cluster, Duration ahead)
      throws IOException, InterruptedException {
    OlderBuild release = OlderBuild.lastRelease();
    Clock system = Clock.offset(Clock.systemUTC(), ahead);
    cluster.nodes().forEach(release::installOn);
    cluster.start();
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
        UpgradeLoad load = new UpgradeLoad(client)) {
      for (Consumer<NodeProcess> install :
          List.<Consumer<NodeProcess>>of(
              OlderBuild::uninstallFrom, release::installOn, OlderBuild::uninstallFrom)) {
        cluster.nodes().forEach(install.andThen(load::restart));
        assertCallsAreAnswered(samples, client, STATE, TraitSamples.FILE);
        assertApplicationsWork(samples, cluster, ahead);
        assertHttpCallsAreAnswered(samples, cluster, system);
      }
      assertClusterServes(samples, cluster, ahead, system);
      load.assertNothingIsLost(cluster);
    }
  }

  private void assertClusterServesInProcess(
      Path samples, LocalCluster cluster, ClusterOptions options, Duration ahead)
      throws IOException {
    try (InProcessNode first = start(cluster.node("node-1"), options, ahead);
        InProcessNode second = start(cluster.node("node-2"), options, ahead);
        InProcessNode third = start(cluster.node("node-3"), options, ahead)) {
      Stream.of(first, second, third).forEach(InProcessNode::awaitReady);
      assertClusterServes(samples, cluster, ahead, Clock.systemUTC());
    }
  }

  private static InProcessNode start(NodeProcess node, ClusterOptions options, Duration ahead) {
    return new InProcessNode(ConfigReader.read(node.config(), options.environment()), ahead);
  }

  private static boolean hasEvidence(Path samples) {
    return Files.exists(samples.resolve("evidence"));
  }

  /**
   * The AWS API checks the date of a signature against {@code system}, the clock of the nodes' JVM.
   */
  private void assertClusterServes(Path samples, LocalCluster cluster, Duration ahead, Clock system)
      throws IOException {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
        // Each node tests SLH-DSA for seconds before its first use, so only one of them computes.
        QuorumkeepClient ofOne =
            cluster.client(
                LocalCluster.ADMIN,
                cluster.node("node-1").clientAddress(),
                ChaosInvariants.TIMEOUT)) {
      assertCallsAreAnswered(samples, client, STATE, TraitSamples.FILE);
      assertCallsAreAnswered(samples, ofOne, USES);
      assertFilesOpen(samples, client);
      ReleasedCiphertexts.assertEachLibraryOpens(samples, cluster);
      assertThat(ChaosInvariants.verifiedTrail(client)).isNotEmpty();
      ReleasedApplication application = new ReleasedApplication(samples, cluster);
      if (application.exists()) {
        // It has the administrator's grant, which a higher feature level may extend.
        application.assertMatches("exported.yaml");
      }
      assertApplicationsWork(samples, cluster, ahead);
      if (hasEvidence(samples)) {
        ReleasedEvidence evidence = new ReleasedEvidence(samples);
        evidence.assertIsVerifiedOffline();
        assertHttpCallsAreAnswered(samples, cluster, system);
        evidence.assertIsContinuedBy(cluster);
        if (finalizeUpgrade(client.admin())) {
          assertCallsAreAnswered(samples, ofOne, USES, TraitSamples.FILE);
          assertApplicationsWork(samples, cluster, ahead);
          assertHttpCallsAreAnswered(samples, cluster, system);
          evidence.assertIsContinuedBy(cluster);
        }
      }
    }
    assertSettingsAreRead(samples, cluster);
    ReleasedHosts hosts = new ReleasedHosts(samples);
    if (hosts.exist()) {
      hosts.assertClientBundleIsRead(cluster);
    }
  }

  /** Its certificates are valid now, and by the nodes' clocks. */
  private static DevelopmentPki issuer(Duration ahead) {
    Clock earlier = Clock.offset(Clock.systemUTC(), ahead.isNegative() ? ahead : Duration.ZERO);
    Duration validity = VALIDITY.plus(ahead.abs());
    return new DevelopmentPki(earlier, validity, validity);
  }

  private static void certify(Path directory, Duration ahead) {
    CertificateDirectory pki = new CertificateDirectory(directory, issuer(ahead));
    pki.createCas(LocalCluster.TRUST_DOMAIN);
    pki.createRecoveryKey();
    pki.addClient(LocalCluster.ADMIN);
    pki.addClient(ReleasedApplication.CLIENT);
    NODES.forEach(pki::addNode);
  }

  /** From feature level 11, a token is valid only while the nodes trust its certificate's CA. */
  private static Path clientCas(Path samples) throws IOException {
    Path released = samples.resolve("client-ca.pem");
    return Files.writeString(
        samples.resolve("pki/client-cas.pem"),
        Files.readString(samples.resolve("pki/client-ca.pem"))
            + (Files.exists(released) ? Files.readString(released) : ""));
  }

  /** Another test may have the ports that the samples were made with, so all nodes get new ones. */
  private static void moveNodes(Path samples) throws IOException {
    Map<String, String> moved = new HashMap<>();
    for (String node : NODES) {
      Path config = samples.resolve(node).resolve("node.yaml");
      Matcher ports = PORT.matcher(Files.readString(config));
      Files.writeString(
          config,
          ports.replaceAll(
              port -> moved.computeIfAbsent(port.group(), old -> "" + Ports.free(1).get(0))));
    }
  }

  /** Early releases had no key traits. */
  private static void assertCallsAreAnswered(Path samples, QuorumkeepClient client, String... files)
      throws IOException {
    for (String name : files) {
      Path file = samples.resolve(name);
      if (!name.equals(TraitSamples.FILE) || Files.exists(file)) {
        assertThat(RecordedCalls.differences(file, client.admin())).as(name).isEmpty();
      }
    }
  }

  /** The one with a manifest and envelopes, and the one with KMIP objects. */
  private static void assertApplicationsWork(Path samples, LocalCluster cluster, Duration ahead)
      throws IOException {
    ReleasedApplication application = new ReleasedApplication(samples, cluster);
    if (application.exists()) {
      application.assertMatches("manifest.yaml");
      application.assertOpensEnvelopes(cluster.addresses());
    }
    Path calls = samples.resolve(RecordedKmipCalls.FILE);
    if (Files.exists(calls)) {
      String address = cluster.node("node-1").kmipAddress().orElseThrow();
      try (KmipTestClient client =
          RecordedKmipCalls.connect(address, samples.resolve("pki"), issuer(ahead))) {
        assertThat(RecordedKmipCalls.differences(calls, client)).isEmpty();
      }
    }
  }

  /** Credentials, tokens, aliases, and what was encrypted or signed over HTTP. */
  private static void assertHttpCallsAreAnswered(Path samples, LocalCluster cluster, Clock clock)
      throws IOException {
    HttpApiClient caller =
        new HttpApiClient(cluster.node("node-1").url(), cluster.clientCa(), clock);

    assertThat(RecordedHttpCalls.differences(samples.resolve(RecordedHttpCalls.FILE), caller))
        .isEmpty();
  }

  /** Raises the feature level to that of this build; returns whether it was lower. */
  private static boolean finalizeUpgrade(QuorumkeepAdmin admin) {
    int level = OperationRegistry.all().highestLevel();
    GetClusterStatusRequest request = GetClusterStatusRequest.getDefaultInstance();
    GetClusterStatusResponse status =
        await()
            .atMost(ChaosInvariants.TIMEOUT)
            .until(
                () -> admin.getClusterStatus(request),
                now ->
                    now.getMembersList().stream()
                        .allMatch(each -> each.getSupportedFeatureLevel() == level));
    if (status.getFeatureLevel() == level) {
      return false;
    }
    admin.raiseFeatureLevel(RaiseFeatureLevelRequest.getDefaultInstance());
    return true;
  }

  private static void assertFilesOpen(Path samples, QuorumkeepClient client) throws IOException {
    byte[] text = Files.readAllBytes(samples.resolve("text"));
    ByteArrayOutputStream opened = new ByteArrayOutputStream();

    new EncryptedFiles(client)
        .decrypt(Files.newInputStream(samples.resolve("text.qk")), opened, done -> {});
    String signer =
        new SignedFiles(client)
            .verify(
                new ByteArrayInputStream(text),
                Files.readString(samples.resolve("text.sig")),
                done -> {});

    assertThat(opened.toByteArray()).isEqualTo(text);
    assertThat(signer).isEqualTo("namespaces/files/keys/signer/versions/1");
  }

  /** The settings as {@code dev} wrote them, but for where the cluster is now. */
  private void assertSettingsAreRead(Path samples, LocalCluster cluster) throws IOException {
    String before = Files.readString(samples.resolve("client.env"));
    Path settings =
        Files.writeString(
            directory.resolve("client.env"),
            before
                .replaceAll("=127\\.0\\.0\\.1:[0-9.:,]+", "=" + cluster.addresses())
                .replaceAll("=/.*/pki/", "=" + samples.resolve("pki") + "/"));

    SampleCommands.client(samples, "key", "get", "files/signer", "--config=" + settings);
  }

  private static void assertImageOpens(Path samples) {
    String image = samples.resolve("image").toString();
    SampleCommands.client(samples, withShares(samples, "archive", "open", image));
  }

  /**
   * They begin with what the released build wrote, and end with what this one did. A node that
   * never led has none.
   */
  private void assertAuditFilesAreWhole(LocalCluster cluster) {
    for (NodeProcess node : cluster.nodes()) {
      Path file = node.data().resolve("audit.ndjson");
      if (Files.exists(file)) {
        SampleCommands.client(directory, "audit", "verify", "--file", file.toString());
      }
    }
  }

  private void assertBackupIsRestored(Path samples, LocalCluster cluster) throws IOException {
    NodeProcess restored = restore(samples, "backup", cluster);
    try (InProcessNode node = start(restored, ClusterOptions.threeNodes(), Duration.ZERO);
        QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, restored.clientAddress())) {
      node.awaitReady();
      assertCallsAreAnswered(
          samples, client.withDeadline(ChaosInvariants.TIMEOUT), STATE, USES, TraitSamples.FILE);
    }
  }

  /** The keys of these calls are not in its base, so the restore has to replay its log. */
  private void assertBackupArchiveIsRestored(Path samples, LocalCluster cluster)
      throws IOException {
    if (!Files.exists(samples.resolve("backup-archive"))) {
      return;
    }
    NodeProcess restored = restore(samples, "backup-archive", cluster);
    try (InProcessNode node = start(restored, ClusterOptions.threeNodes(), Duration.ZERO);
        QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, restored.clientAddress())) {
      node.awaitReady();
      assertCallsAreAnswered(
          samples, client.withDeadline(ChaosInvariants.TIMEOUT), STATE, TraitSamples.FILE);
      new ReleasedApplication(samples, cluster).assertOpensEnvelopes(restored.clientAddress());
    }
  }

  /** Restores a backup or a backup archive into the first node of a new cluster. */
  private NodeProcess restore(Path samples, String name, LocalCluster cluster) {
    NodeProcess restored = cluster.successor("restored-" + name);
    String config = restored.config().toString();
    String backup = samples.resolve(name).toString();
    String keys = directory.resolve("unlocked-" + name).toString();
    SampleCommands.client(samples, withShares(samples, "backup", "unlock", backup, "--out", keys));
    SampleCommands.server("restore", "--config", config, "--from", backup, "--key", keys);
    return restored;
  }

  /** The passphrase is lost, so the shares of the unseal key have to open the secrets. */
  private void assertPeopleOpenWhatIsLeft(Path samples, LocalCluster cluster) throws IOException {
    NodeProcess recovered = cluster.successor("recovered");
    Path config = recovered.config();
    Files.writeString(
        config,
        Files.readString(config)
            .replace("seal: {", "seal: {unsealKey: " + samples.resolve("unseal-key.pem") + ", "));
    Files.writeString(samples.resolve("passphrase"), "another passphrase, for what comes");

    SampleCommands.server(
        "recover",
        "--config",
        config.toString(),
        "--from",
        cluster.node("node-2").data().toString(),
        "--yes",
        "--share",
        samples.resolve("unseal-share-0").toString(),
        "--share",
        samples.resolve("unseal-share-2").toString());
  }

  private static String[] withShares(Path samples, String... command) {
    Stream<String> shares =
        Stream.of(1, 3)
            .map(number -> "--share=" + samples.resolve("recovery/share-" + number + "-of-3.pem"));
    return Stream.concat(Stream.of(command), shares).toArray(String[]::new);
  }
}
