// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.file.EncryptedFiles;
import io.quorumkeep.client.file.SignedFiles;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.fault.FakeWallClocks;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.runtime.config.ConfigReader;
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
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Everything that a released build wrote, in the hands of this one. Only the certificates of the
 * nodes are new, because the old ones may have ended. Tokens, credentials and audit records end
 * too, so the nodes' clocks are set to when the samples were made. The restored cluster runs at
 * today's time.
 */
class ReleasedSamplesIT {
  private static final Duration VALIDITY = Duration.ofDays(30);
  private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
  private static final String STATE = "state.txt";
  private static final String USES = "uses.txt";

  @TempDir private Path directory;

  static List<ReleasedState> states() {
    return ReleasedState.all();
  }

  @ParameterizedTest
  @MethodSource("states")
  void givenSamplesOfReleasedState_whenThisBuildUsesThem_thenAllIsAsItWas(ReleasedState state)
      throws IOException, InterruptedException {
    Path samples = state.unpackSamples(directory);
    Duration ahead =
        Duration.between(
            Instant.now(), Files.getLastModifiedTime(samples.resolve("node-3")).toInstant());
    certify(samples.resolve("pki"), ahead);
    moveKmipPlanes(samples);
    // Without the unseal key, the nodes would take its right to open the secrets away.
    ClusterOptions options =
        FakeWallClocks.under(ClusterOptions.threeNodes())
            .withEnvironment("QUORUMKEEP_CLIENT_CLIENT_CA", clientCas(samples).toString())
            .withEnvironment(
                "QUORUMKEEP_SEAL_UNSEAL_KEY", samples.resolve("unseal-key.pem").toString());
    boolean hasEvidence = Files.exists(samples.resolve("evidence"));
    try (ReleasedWitness witness = hasEvidence ? new ReleasedWitness(samples) : null;
        LocalCluster cluster =
            LocalCluster.openOrCreate(samples, witness == null ? options : witness.in(options))) {
      if (witness != null) {
        witness.assertRemembers();
      }
      cluster.nodes().forEach(node -> FakeWallClocks.set(node, ahead));
      await().atMost(ChaosInvariants.TIMEOUT).until(() -> ports(cluster).allMatch(Ports::isFree));
      cluster.start();
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
        assertAllIsAsItWas(samples, client);
        assertFilesOpen(samples, client);
        assertThat(ChaosInvariants.verifiedTrail(client)).isNotEmpty();
        ReleasedApplication application = new ReleasedApplication(samples, cluster);
        if (application.exists()) {
          // It has the administrator's grant, which a higher feature level may extend.
          application.assertMatches("exported.yaml");
        }
        assertApplicationsWork(samples, cluster, ahead);
        if (hasEvidence) {
          ReleasedEvidence evidence = new ReleasedEvidence(samples);
          evidence.assertIsVerifiedOffline();
          assertHttpCallsAreAnswered(samples, cluster, ahead);
          evidence.assertIsContinuedBy(cluster);
          if (finalizeUpgrade(client.admin())) {
            assertCallsAreAnswered(samples, client, USES, TraitSamples.FILE);
            assertApplicationsWork(samples, cluster, ahead);
            assertHttpCallsAreAnswered(samples, cluster, ahead);
            evidence.assertIsContinuedBy(cluster);
          }
        }
      }
      assertSettingsAreRead(samples, cluster);
      cluster.stop();

      assertImageOpens(samples, cluster);
      assertAuditFilesAreWhole(cluster);
      assertBackupIsRestored(samples, cluster);
      assertBackupArchiveIsRestored(samples, cluster);
      assertPeopleOpenWhatIsLeft(samples, cluster);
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

  /** A development cluster on this machine may have KMIP's usual port. */
  private static void moveKmipPlanes(Path samples) throws IOException {
    for (String node : NODES) {
      Path config = samples.resolve(node).resolve("node.yaml");
      String address = "\"127.0.0.1:" + Ports.free(1).get(0) + "\"";
      Files.writeString(
          config, Files.readString(config).replaceFirst("(?<=kmip: \\{listen: )\".+?\"", address));
    }
  }

  /** The nodes know each other by their addresses, so they need those that they had. */
  private static IntStream ports(LocalCluster cluster) {
    return cluster.nodes().stream()
        .map(node -> ConfigReader.read(node.config(), Map.of()))
        .flatMapToInt(
            config ->
                IntStream.of(
                    config.client().listen().port(),
                    config.peer().listen().port(),
                    config.operations().listen().port()));
  }

  private static void assertAllIsAsItWas(Path samples, QuorumkeepClient client) throws IOException {
    assertCallsAreAnswered(samples, client, STATE, USES, TraitSamples.FILE);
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
  private static void assertHttpCallsAreAnswered(Path samples, LocalCluster cluster, Duration ahead)
      throws IOException {
    HttpApiClient caller =
        new HttpApiClient(
            cluster.node("node-1").url(),
            cluster.clientCa(),
            Clock.offset(Clock.systemUTC(), ahead));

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

    assertDone(CommandRun.withSettings(settings, "key", "get", "files/signer"));
  }

  private static void assertImageOpens(Path samples, LocalCluster cluster) throws IOException {
    String image = samples.resolve("image").toString();
    assertDone(CommandRun.ofClient(cluster, withShares(samples, "archive", "open", image)));
  }

  /**
   * They begin with what the released build wrote, and end with what this one did. A node that
   * never led has none.
   */
  private static void assertAuditFilesAreWhole(LocalCluster cluster) throws IOException {
    for (NodeProcess node : cluster.nodes()) {
      Path file = node.data().resolve("audit.ndjson");
      if (Files.exists(file)) {
        assertDone(CommandRun.ofClient(cluster, "audit", "verify", "--file", file.toString()));
      }
    }
  }

  private void assertBackupIsRestored(Path samples, LocalCluster cluster) throws IOException {
    NodeProcess restored = restore(samples, "backup", cluster);
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, restored.clientAddress())) {
      assertAllIsAsItWas(samples, client.withDeadline(ChaosInvariants.TIMEOUT));
    }
    restored.stop();
  }

  /** The keys of these calls are not in its base, so the restore has to replay its log. */
  private void assertBackupArchiveIsRestored(Path samples, LocalCluster cluster)
      throws IOException {
    if (!Files.exists(samples.resolve("backup-archive"))) {
      return;
    }
    NodeProcess restored = restore(samples, "backup-archive", cluster);
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, restored.clientAddress())) {
      assertCallsAreAnswered(
          samples, client.withDeadline(ChaosInvariants.TIMEOUT), STATE, TraitSamples.FILE);
    }
    new ReleasedApplication(samples, cluster).assertOpensEnvelopes(restored.clientAddress());
    restored.stop();
  }

  /** Restores a backup or a backup archive into a new cluster, and waits until that serves. */
  private NodeProcess restore(Path samples, String name, LocalCluster cluster) throws IOException {
    NodeProcess restored = cluster.successor("restored-" + name);
    String config = restored.config().toString();
    String backup = samples.resolve(name).toString();
    String keys = directory.resolve("unlocked-" + name).toString();
    assertDone(
        CommandRun.ofClient(
            cluster, withShares(samples, "backup", "unlock", backup, "--out", keys)));
    assertDone(CommandRun.ofServer("restore", "--config", config, "--from", backup, "--key", keys));
    restored.start();
    LocalCluster.awaitReady(restored);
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

    assertDone(
        CommandRun.ofServer(
            "recover",
            "--config",
            config.toString(),
            "--from",
            cluster.node("node-2").data().toString(),
            "--yes",
            "--share",
            samples.resolve("unseal-share-0").toString(),
            "--share",
            samples.resolve("unseal-share-2").toString()));
  }

  private static String[] withShares(Path samples, String... command) {
    Stream<String> shares =
        Stream.of(1, 3)
            .map(number -> "--share=" + samples.resolve("recovery/share-" + number + "-of-3.pem"));
    return Stream.concat(Stream.of(command), shares).toArray(String[]::new);
  }

  private static void assertDone(CommandRun run) {
    assertThat(run.exitCode()).as(run.output()).isZero();
  }
}
