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
    // Without the unseal key, the nodes would take its right to open the secrets away.
    ClusterOptions options =
        FakeWallClocks.under(ClusterOptions.threeNodes())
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
        if (hasEvidence) {
          ReleasedEvidence evidence = new ReleasedEvidence(samples);
          evidence.assertIsVerifiedOffline();
          assertHttpCallsAreAnswered(samples, cluster, ahead);
          evidence.assertIsContinuedBy(cluster);
          if (finalizeUpgrade(client.admin())) {
            assertThat(RecordedCalls.differences(samples.resolve("uses.txt"), client.admin()))
                .isEmpty();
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
      assertPeopleOpenWhatIsLeft(samples, cluster);
    }
  }

  /** The certificates are valid now, and by the nodes' clocks. */
  private static void certify(Path directory, Duration ahead) {
    Clock earlier = Clock.offset(Clock.systemUTC(), ahead.isNegative() ? ahead : Duration.ZERO);
    Duration validity = VALIDITY.plus(ahead.abs());
    CertificateDirectory pki =
        new CertificateDirectory(directory, new DevelopmentPki(earlier, validity, validity));
    pki.createCas(LocalCluster.TRUST_DOMAIN);
    pki.createRecoveryKey();
    pki.addClient(LocalCluster.ADMIN);
    List.of("node-1", "node-2", "node-3").forEach(pki::addNode);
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
    assertThat(RecordedCalls.differences(samples.resolve("state.txt"), client.admin())).isEmpty();
    assertThat(RecordedCalls.differences(samples.resolve("uses.txt"), client.admin())).isEmpty();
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
    NodeProcess restored = cluster.successor("restored");
    String config = restored.config().toString();
    String backup = samples.resolve("backup").toString();
    String keys = directory.resolve("unlocked").toString();
    assertDone(
        CommandRun.ofClient(
            cluster, withShares(samples, "backup", "unlock", backup, "--out", keys)));
    assertDone(CommandRun.ofServer("restore", "--config", config, "--from", backup, "--key", keys));
    restored.start();
    LocalCluster.awaitReady(restored);
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, restored.clientAddress())) {
      assertAllIsAsItWas(samples, client.withDeadline(ChaosInvariants.TIMEOUT));
    }
    restored.stop();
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
