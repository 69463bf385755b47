// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.node.keys.seal.UnsealKey;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The ceremony of a released build, and the inventories and bundles that it made for hosts. */
record ReleasedHosts(Path samples) {
  private static final List<String> CERTIFIED =
      List.of("node-1/peer", "node-3/server", "witness/witness", "clients/admin/admin");

  /** Early releases had no ceremonies or bundles. */
  boolean exist() {
    return Files.exists(samples.resolve("ceremony"));
  }

  /**
   * Two holders can open the unseal key and an escrow copy, and a new cluster can use their keys.
   */
  void assertCeremonyWorks() {
    SampleCommands.server(
        "unseal-key",
        "--renew=" + file("ceremony/unseal-key.pem"),
        "--out=" + file("renewed-key.pem"),
        "--share=" + file("ceremony/holder-1/unseal.share"),
        "--share=" + file("ceremony/holder-3/unseal.share"));
    assertThat(UnsealKey.read(file("renewed-key.pem")).name())
        .isEqualTo(UnsealKey.read(file("ceremony/unseal-key.pem")).name());
    SampleCommands.client(
        samples,
        "archive",
        "open",
        file("image").toString(),
        "--share=" + file("ceremony/holder-2/recovery.share"),
        "--share=" + file("ceremony/holder-3/recovery.share"));
    init(
        "new-hosts",
        "--trust-domain=example.org",
        "--ceremony=" + file("ceremony"),
        "--host=127.0.0.1");
  }

  /** A client's bundle finds its files, which are replaced by those of a cluster that runs. */
  void assertClientBundleIsRead(LocalCluster cluster) throws IOException {
    Path bundle = file("hosts/clients/approver");
    Files.copy(cluster.clientCa(), bundle.resolve("client-ca.pem"), REPLACE_EXISTING);
    Files.copy(
        cluster.clientCertificate(LocalCluster.ADMIN),
        bundle.resolve("approver.pem"),
        REPLACE_EXISTING);
    Files.copy(
        cluster.clientKey(LocalCluster.ADMIN), bundle.resolve("approver.key"), REPLACE_EXISTING);
    SampleCommands.client(
        samples,
        "key",
        "get",
        "files/signer",
        "--config=" + bundle.resolve("client.env"),
        "--nodes=" + cluster.addresses(),
        "--timeout=" + ChaosInvariants.TIMEOUT.toSeconds() + "s");
  }

  /** The inventory has three first members and one that joined, so the next node is the fifth. */
  void assertNodeIsAdded() {
    init("hosts", "--host=127.0.0.5@b");

    NodeConfig first = ConfigReader.read(file("hosts/node-1/node.yaml"), Map.of());
    NodeConfig added = ConfigReader.read(file("hosts/node-5/node.yaml"), Map.of());
    assertThat(added.cluster()).isEqualTo(first.cluster());
    assertThat(added.members()).hasSize(3).isEqualTo(first.members());
    assertThat(added.client().address()).hasToString("127.0.0.5:8443");
    assertThat(added.bootstrap().joinOnly()).isTrue();
    assertThat(added.audit().retention()).isEqualTo(Duration.ofDays(400));
  }

  /** The same CAs certify the same names again, and requests for another CA keep their keys. */
  void assertBundlesAreRenewed() throws IOException, GeneralSecurityException {
    List<X509Certificate> before = CERTIFIED.stream().map(this::certificate).toList();
    PublicKey clusterCa = certificate("ca/cluster-ca").getPublicKey();
    PublicKey clientCa = certificate("ca/client-ca").getPublicKey();
    init("hosts", "--renew");
    for (int i = 0; i < CERTIFIED.size(); i++) {
      X509Certificate renewed = certificate(CERTIFIED.get(i));
      renewed.verify(CERTIFIED.get(i).endsWith("peer") ? clusterCa : clientCa);
      assertThat(renewed.getSerialNumber()).isNotEqualTo(before.get(i).getSerialNumber());
      assertThat(renewed.getSubjectAlternativeNames())
          .containsAll(before.get(i).getSubjectAlternativeNames());
    }

    Path bundle = file("hosts-with-requests/node-1");
    // The other CA has signed the request meanwhile.
    for (String name : List.of("peer.pem", "peer.key")) {
      Files.copy(file("hosts/node-1/" + name), bundle.resolve(name), REPLACE_EXISTING);
    }
    String request = Files.readString(bundle.resolve("peer.csr"));
    init("hosts-with-requests", "--renew");
    assertThat(Files.readString(bundle.resolve("peer.csr"))).isNotEqualTo(request);
    assertThat(Files.mismatch(bundle.resolve("peer.key"), file("hosts/node-1/peer.key")))
        .isEqualTo(-1);
  }

  private void init(String directory, String... flags) {
    SampleCommands.server(
        Stream.concat(Stream.of("init", "--directory=" + file(directory)), Stream.of(flags))
            .toArray(String[]::new));
  }

  private X509Certificate certificate(String stem) {
    return Pem.certificates("certificate", file("hosts/" + stem + ".pem")).get(0);
  }

  private Path file(String name) {
    return samples.resolve(name);
  }
}
