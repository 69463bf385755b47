// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.v1.CheckClusterRequest;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.UnsealRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was retired or revoked opens nothing, whatever the files of a node say. */
class TrustIT {
  private static final String CARD = "namespaces/pay/keys/card";

  @TempDir Path directory;

  @Test
  void givenRunningCluster_whenKeysAndCertificatesAreReplaced_thenTheFormerOpenNothing()
      throws Exception {
    for (String name : List.of("first", "second")) {
      assertThat(
              CommandRun.ofServer("ceremony", "--out", directory.resolve(name).toString())
                  .exitCode())
          .isZero();
    }
    try (LocalCluster cluster =
        ReusedJvms.cluster(directory.resolve("cluster"), ClusterOptions.threeNodes())) {
      for (NodeProcess node : cluster.nodes()) {
        configure(node, "first");
      }
      cluster.start();
      awaitOutput(cluster, "cluster check", "trust +ok");
      awaitOutput(cluster, "key create pay/card", "pay/");

      clientCertificatesEnd(cluster);
      allRestartWithNewKeysTooEarly(cluster);
      formerCeremonyComesBack(cluster);
      nodeCertificateIsRevoked(cluster);
    }
  }

  private void clientCertificatesEnd(LocalCluster cluster) throws IOException {
    cluster.addClient("app");
    awaitOutput(
        cluster,
        "grant create app --role administrator --resource * --principal "
            + LocalCluster.principal("app"),
        "grants/app");
    awaitOutput(cluster, "cluster check", "wide-grants +ok");
    try (QuorumkeepClient app = cluster.client("app", ChaosInvariants.TIMEOUT)) {
      awaitOutput(cluster, "cluster check", "dual-control +unknown");
      app.admin().checkCluster(CheckClusterRequest.getDefaultInstance());
      awaitOutput(cluster, "cluster check", "dual-control +ok");
      Envelope envelope = app.envelope(CARD);
      byte[] sealed = envelope.encrypt(new byte[1], new byte[0]);
      envelope.decrypt(sealed, new byte[0]);

      awaitOutput(
          cluster,
          "trust revoke --certificate " + cluster.clientCertificate("app"),
          "RETIRED|retired");

      assertThatThrownBy(() -> app.retrieve(CARD)).hasMessageContaining("revoked");
      eventually(() ->
          assertThatThrownBy(
                  () -> app.admin().getNodeStatus(GetNodeStatusRequest.getDefaultInstance()))
              .hasMessageContaining("revoked"));
      eventually(() ->
          assertThatThrownBy(() -> envelope.decrypt(sealed, new byte[0]))
              .hasMessageContaining("revoked"));

      awaitOutput(cluster, "cluster check", "dual-control +GAP");
      Files.delete(cluster.clientCertificate("app"));
      Files.delete(cluster.clientKey("app"));
      new CertificateDirectory(
              cluster.clientCa().resolveSibling("."),
              new DevelopmentPki(
                  Clock.offset(Clock.systemUTC(), Duration.ofHours(-23)),
                  Duration.ofDays(1),
                  Duration.ofDays(1)))
          .addClient("app");
      eventually(() -> assertThatCode(() -> app.retrieve(CARD).close()).doesNotThrowAnyException());
      awaitOutput(cluster, "cluster check", "expiry:\\S+/app +GAP");
    }
  }

  private void allRestartWithNewKeysTooEarly(LocalCluster cluster) throws IOException {
    cluster.nodes().forEach(NodeProcess::stop);
    for (NodeProcess node : cluster.nodes()) {
      configure(node, "second");
      node.start();
    }
    awaitOutput(cluster, "trust list", "(UNSEAL_KEY +CURRENT .*node-1.*node-2.*node-3.*\\n){2}");

    NodeProcess first = cluster.node("node-1");
    restart(first, "first");
    for (int holder : List.of(1, 2, 3)) {
      eventually(() ->
          assertThatCode(() -> enterFirstShare(cluster, first, holder)).doesNotThrowAnyException());
    }
    cluster.awaitReady();
  }

  private void enterFirstShare(LocalCluster cluster, NodeProcess node, int holder)
      throws IOException {
    Path share = directory.resolve("first/holder-" + holder + "/unseal.share");
    try (QuorumkeepClient there = cluster.client(LocalCluster.ADMIN, node.clientAddress())) {
      there
          .admin()
          .unseal(
              UnsealRequest.newBuilder()
                  .setShare(ByteString.copyFrom(Files.readAllBytes(share)))
                  .build());
    }
  }

  private void formerCeremonyComesBack(LocalCluster cluster) throws IOException {
    restart(cluster.node("node-1"), "second");
    cluster.awaitReady();
    awaitOutput(cluster, "trust list", "(?is)unseal.key +retired.*recovery.key +retired");
    NodeProcess stale = cluster.node("node-3");

    restart(stale, "first");

    eventually(() ->
        assertThat(stale.readiness())
            .contains("retired unseal key", "unsealed failed")
            .doesNotContain("open failed"));
    awaitOutput(cluster, "cluster check", "(?s)members:node-3 +GAP.*retired, but still on node-3");
    assertThatThrownBy(() -> enterFirstShare(cluster, stale, 1)).hasMessageContaining("is retired");
    restart(stale, "second");
    cluster.awaitReady();
  }

  private static void nodeCertificateIsRevoked(LocalCluster cluster) {
    NodeProcess stolen = cluster.leader();
    String revoke =
        "trust revoke --issued-before now --principal " + LocalCluster.principal("node/");

    awaitOutput(cluster, revoke + stolen.name(), "RETIRED|retired");

    eventually(() -> assertThat(stolen.readiness()).contains("leader failed"));
    awaitOutput(cluster, "cluster check", "members:" + stolen.name() + " +GAP");
    awaitOutput(cluster, revoke + cluster.leader().name(), "would lose its quorum");
  }

  private void restart(NodeProcess node, String ceremony) throws IOException {
    node.stop();
    configure(node, ceremony);
    node.start();
  }

  private void configure(NodeProcess node, String ceremony) throws IOException {
    Path keys = directory.resolve(ceremony);
    Files.writeString(
        node.config(),
        Files.readString(node.config())
            .replaceFirst("seal: .*", "seal: {unsealKey: " + keys + "/unseal-key.pem}")
            .replaceFirst("recipients: \\[.*]", "recipients: [" + keys + "/recovery.pem]"));
  }

  private static void awaitOutput(LocalCluster cluster, String command, String pattern) {
    eventually(() ->
        assertThat(CommandRun.ofClient(cluster, command.split(" ", -1)).output())
            .containsPattern(pattern));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(assertion);
  }
}
