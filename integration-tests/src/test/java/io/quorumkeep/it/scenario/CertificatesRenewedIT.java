// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.RetrievalLoad;
import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.runtime.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both CAs of a cluster, and every certificate, are exchanged while clients work. */
class CertificatesRenewedIT {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final List<String> AUTHORITIES = List.of("client-ca.pem", "cluster-ca.pem");
  private static final List<String> OF_NODE =
      List.of("server.pem", "server.key", "peer.pem", "peer.key");

  /** Another than that of the first certificates, so that metrics tell them apart. */
  private static final Duration NEW_VALIDITY = Duration.ofDays(30);

  /** Short, so that many connections end while a call is in flight. */
  private static final Duration REST = Duration.ofMillis(20);

  @TempDir Path directory;

  @Test
  void givenLoad_whenCasAndCertificatesAreExchanged_thenNoCallFailsAndTheOldOnesAreRefused()
      throws Exception {
    ClusterOptions options =
        ClusterOptions.threeNodes().withEnvironment("QUORUMKEEP_LIMITS_MAX_CONNECTION_AGE", "10s");
    try (LocalCluster cluster = ReusedJvms.cluster(directory.resolve("cluster"), options).start();
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN);
        QuorumkeepClient other = cluster.client(LocalCluster.ADMIN)) {
      Path pki = Objects.requireNonNull(cluster.clientCa().getParent());
      Path old = copyOf(pki);
      Path next = newPki(cluster);
      admin.withDeadline(ChaosInvariants.TIMEOUT).admin().createKey(CommonRequests.createKey(KEY));
      Map<String, Long> processes = processes(cluster);

      try (RetrievalLoad traffic =
          RetrievalLoad.trickle(List.of(admin, other), List.of(KEY), REST)) {
        for (String authority : AUTHORITIES) {
          write(
              pki.resolve(authority),
              Files.readString(old.resolve(authority)) + Files.readString(next.resolve(authority)));
        }
        cluster.nodes().forEach(node -> awaitRenewals(node, 1));
        for (NodeProcess node : cluster.nodes()) {
          for (String file : OF_NODE) {
            replace(pki, next, "nodes/" + node.name() + "/" + file);
          }
          awaitRenewals(node, 2);
          traffic.awaitMore(100);
        }
        replace(pki, next, "clients/admin.pem");
        replace(pki, next, "clients/admin.key");
        allConnectAgain(traffic);

        for (String authority : AUTHORITIES) {
          replace(pki, next, authority);
        }
        cluster.nodes().forEach(node -> awaitRenewals(node, 3));
        allConnectAgain(traffic);
        traffic.stop();

        assertThat(traffic.refusals()).isEmpty();
        ChaosInvariants.everyReleaseIsRecorded(
            traffic.releases(), ChaosInvariants.verifiedTrail(admin));
      }
      assertThat(processes(cluster)).isEqualTo(processes);
      ChaosInvariants.replicasAreEqual(cluster);
      cluster.nodes().forEach(CertificatesRenewedIT::showsTheNewEnd);
      clientOfOldAuthorityIsRefused(cluster, old);
      for (NodeProcess node : cluster.nodes()) {
        Path config = node.data().resolveSibling("node.yaml");
        int port = ConfigReader.read(config, Map.of()).self().peerAddress().port();
        String peer = "nodes/" + node.name() + "/peer.pem";
        Path authority = next.resolve("cluster-ca.pem");
        assertThat(PeerTlsProbe.isLetIn(port, next.resolve(peer), authority)).isTrue();
        assertThat(PeerTlsProbe.isLetIn(port, old.resolve(peer), authority)).isFalse();
      }
    }
  }

  private static void clientOfOldAuthorityIsRefused(LocalCluster cluster, Path old) {
    try (QuorumkeepClient stale =
        QuorumkeepClient.builder()
            .nodes(cluster.addresses())
            .identity(old.resolve("clients/admin.pem"), old.resolve("clients/admin.key"))
            .trust(cluster.clientCa())
            .build()) {
      assertThatThrownBy(() -> retrieve(stale)).isInstanceOf(QuorumkeepException.Unavailable.class);
    }
    try (QuorumkeepClient fresh = cluster.client(LocalCluster.ADMIN)) {
      retrieve(fresh);
    }
  }

  private static void retrieve(QuorumkeepClient client) {
    try (RetrievedKey key = client.retrieve(KEY)) {
      assertThat(key.version()).isEqualTo(1);
    }
  }

  private static void showsTheNewEnd(NodeProcess node) {
    long latest = Clock.systemUTC().instant().plus(NEW_VALIDITY).getEpochSecond();
    List<String> ends =
        Objects.requireNonNull(node.get("/metrics"))
            .lines()
            .filter(line -> line.startsWith("quorumkeep_cert_expiry_timestamp_seconds"))
            .filter(line -> !line.contains("recovery"))
            .toList();
    assertThat(ends)
        .hasSize(4)
        .allMatch(line -> Double.parseDouble(line.substring(line.indexOf(' '))) <= latest);
  }

  /**
   * Clients look at their files within four seconds, and nodes ask them to connect again after ten
   * or eleven. So every connection is made with what stands in the files.
   */
  private static void allConnectAgain(RetrievalLoad traffic) {
    await()
        .during(Duration.ofSeconds(16))
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(traffic.refusals()).isEmpty());
    traffic.awaitMore(100);
  }

  /** Each plane of a node says once for each renewal that it took place. */
  private static void awaitRenewals(NodeProcess node, int count) {
    for (String plane : List.of("client plane", "peer plane")) {
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .untilAsserted(() ->
              assertThat(Files.readAllLines(node.output()))
                  .filteredOn(line -> line.contains(plane + ": new connections use"))
                  .hasSize(count));
    }
  }

  private static Map<String, Long> processes(LocalCluster cluster) {
    assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
    return cluster.nodes().stream().collect(Collectors.toMap(NodeProcess::name, NodeProcess::pid));
  }

  private Path newPki(LocalCluster cluster) {
    Path next = directory.resolve("next");
    CertificateDirectory writer =
        new CertificateDirectory(
            next, new DevelopmentPki(Clock.systemUTC(), NEW_VALIDITY, NEW_VALIDITY));
    writer.createCas(LocalCluster.TRUST_DOMAIN);
    writer.addClient(LocalCluster.ADMIN);
    cluster.nodes().forEach(node -> writer.addNode(node.name()));
    return next;
  }

  private Path copyOf(Path pki) throws IOException {
    Path copy = directory.resolve("old");
    try (var files = Files.walk(pki)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(pki.relativize(file).toString()));
      }
    }
    return copy;
  }

  private static void replace(Path pki, Path next, String file) throws IOException {
    write(pki.resolve(file), Files.readString(next.resolve(file)));
  }

  /** Whole at once, as a careful tool does it. */
  private static void write(Path file, String text) throws IOException {
    Path unfinished = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(unfinished, text);
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
