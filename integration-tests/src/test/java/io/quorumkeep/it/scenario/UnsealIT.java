// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.ShamirSharing;
import io.quorumkeep.node.crypto.bc.XWingBox;
import io.quorumkeep.node.keys.seal.SoftHsm;
import io.quorumkeep.node.keys.seal.UnsealKey;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.RotateRootKeysRequest;
import io.quorumkeep.v1.RotateRootKeysResponse;
import io.quorumkeep.v1.SealRequest;
import io.quorumkeep.v1.SealResponse;
import io.quorumkeep.v1.SealStatus;
import io.quorumkeep.v1.UnsealRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All nodes of a cluster stop at once, and nobody has the secrets in memory any more. */
class UnsealIT {
  private static final String CARD = "namespaces/pay/keys/card";
  private static final String PASSPHRASE = "seal: {passphraseFile: ../passphrase}";
  private static final List<String> PEOPLE = List.of("alice", "bob", "carol");

  @TempDir Path directory;

  @Test
  void givenRootKeysInATokenOfSoftHsm_whenAllNodesRestart_thenTheyOpenWithoutAnybody()
      throws Exception {
    SoftHsm hsm = new SoftHsm(directory.resolve("softhsm2.conf"));
    Path pin = SoftHsm.writePin(directory.resolve("pin"));
    ClusterOptions options =
        ClusterOptions.threeNodes().withEnvironment(SoftHsm.VARIABLE, hsm.settings().toString());
    try (LocalCluster cluster = ReusedJvms.cluster(directory.resolve("cluster"), options)) {
      // Each has its own: SoftHSM does not see a token that another process logs in to right now.
      for (NodeProcess node : cluster.nodes()) {
        configure(
            node,
            String.format(
                Locale.ROOT,
                "seal: {tokens: [{library: %s, slot: %d, pinFile: %s}]}",
                SoftHsm.library(),
                hsm.newToken("cluster"),
                pin));
      }
      cluster.start();
      try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
        admin.admin().createKey(CommonRequests.createKey(CARD));
        String before = retrieve(admin);

        // A login to a token belongs to the process, so this restart needs new processes.
        cluster.nodes().forEach(NodeProcess::kill);
        cluster.start();
        assertThat(retrieve(admin)).isEqualTo(before);

        seal(admin);
        assertThat(refusal(admin)).contains("SEALED");
        restartAll(cluster);
        cluster.nodes().forEach(node -> awaitSealed(node, "sealed by command"));
        assertThat(refusal(admin)).contains("SEALED");
        admin.admin().liftSeal(LiftSealRequest.getDefaultInstance());
        cluster.awaitReady();

        assertThat(retrieve(admin)).isEqualTo(before);
      }
    }
  }

  @Test
  void givenUnsealKeyOfFiveShares_whenThreePeopleEnterTheirsAtThreeNodes_thenTheClusterOpens()
      throws Exception {
    Path file = directory.resolve("unseal-key.pem");
    List<ByteString> shares = newUnsealKey(file);
    try (LocalCluster cluster =
        ReusedJvms.cluster(directory.resolve("cluster"), ClusterOptions.threeNodes())) {
      PEOPLE.forEach(cluster::addClient);
      configure(cluster, "seal: {unsealKey: " + file + "}");
      cluster.start();
      try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
        admin.admin().createKey(CommonRequests.createKey(CARD));
        String before = retrieve(admin);

        restartAll(cluster);
        cluster.nodes().forEach(node -> awaitSealed(node, "3 more shares are required"));
        assertThat(enter(cluster, 0, shares.get(4)).getSealed()).isTrue();
        SealStatus two = enter(cluster, 1, shares.get(0));
        assertThat(two.getSealed()).isTrue();
        assertThat(two.getEnteredSharesList()).containsExactly(1, 5);
        assertThat(enter(cluster, 2, shares.get(2)).getSealed()).isFalse();
        cluster.awaitReady();

        assertThat(retrieve(admin)).isEqualTo(before);
        await()
            .atMost(ChaosInvariants.TIMEOUT)
            .untilAsserted(() -> assertThat(whoUnsealed(admin)).hasSameElementsAs(PEOPLE));

        seal(admin);
        for (int person = 0; person < PEOPLE.size(); person++) {
          assertThat(enter(cluster, person, shares.get(person)).getSealed()).isTrue();
        }
        cluster.awaitReady();

        assertThat(retrieve(admin)).isEqualTo(before);

        replaceUnsealKey(cluster, admin, file, shares.get(0));
      }
      cluster.stop();
      assertThat(filesWith(directory, shares.get(2))).isEmpty();
      assertThat(filesWith(directory, ByteString.copyFromUtf8("UNSEAL"))).isNotEmpty();
    }
  }

  /** After the root keys were rotated, the old shares open nothing. */
  private static void replaceUnsealKey(
      LocalCluster cluster, QuorumkeepClient admin, Path file, ByteString oldShare)
      throws IOException {
    String before = retrieve(admin);

    List<ByteString> shares = newUnsealKey(file);
    RotateRootKeysResponse rotated =
        admin.admin().rotateRootKeys(RotateRootKeysRequest.getDefaultInstance());
    assertThat(rotated.getRotatedNodesList()).hasSize(3);
    assertThat(retrieve(admin)).isEqualTo(before);
    restartAll(cluster);
    cluster.nodes().forEach(node -> awaitSealed(node, "3 more shares are required"));

    assertThat(catchThrowable(() -> enter(cluster, 0, oldShare)))
        .hasMessageContaining("does not belong to the unseal key");
    for (int person = 0; person < PEOPLE.size(); person++) {
      enter(cluster, person, shares.get(person));
    }
    cluster.awaitReady();
    assertThat(retrieve(admin)).isEqualTo(before);
  }

  /** Makes a key of five shares, of which three are needed. */
  private static List<ByteString> newUnsealKey(Path file) throws IOException {
    List<ByteString> shares = new ArrayList<>();
    UnsealKey key =
        UnsealKey.generate(
            3,
            5,
            new UnsealKey.Tools(new XWingBox(), new ShamirSharing(), new SystemEntropy()),
            text -> shares.add(ByteString.copyFrom(text)));
    Files.writeString(file, key.text());
    return shares;
  }

  /** The files of nodes that are stopped, with their logs, in which some text stands. */
  private static List<Path> filesWith(Path directory, ByteString text) throws IOException {
    String wanted = text.toString(StandardCharsets.ISO_8859_1);
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(wanted)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  private static void configure(LocalCluster cluster, String seal) throws IOException {
    for (NodeProcess node : cluster.nodes()) {
      configure(node, seal);
    }
  }

  private static void configure(NodeProcess node, String seal) throws IOException {
    Path file = node.data().resolveSibling("node.yaml");
    String text = Files.readString(file);
    assertThat(text).contains(PASSPHRASE);
    Files.writeString(file, text.replace(PASSPHRASE, seal));
  }

  private static void restartAll(LocalCluster cluster) throws IOException {
    Crash.ofAll(cluster);
    cluster.nodes().forEach(NodeProcess::start);
  }

  /** A node reports that it is sealed before it has opened its client port. */
  private static void awaitSealed(NodeProcess node, String why) {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .untilAsserted(
            () -> assertThat(node.readiness()).as(node::lastOutput).contains(why, "[+]open ok"));
  }

  /** All nodes say that they are sealed. */
  private static void seal(QuorumkeepClient admin) {
    SealResponse answer =
        admin
            .withDeadline(ChaosInvariants.TIMEOUT)
            .admin()
            .seal(SealRequest.newBuilder().setReason("break-in").build());
    assertThat(answer.getUnconfirmedNodesList()).isEmpty();
    assertThat(answer.getSealedNodesList()).hasSize(3);
  }

  private static String refusal(QuorumkeepClient client) {
    return String.valueOf(catchThrowable(() -> retrieve(client)));
  }

  /** One person enters a share at one node. */
  private static SealStatus enter(LocalCluster cluster, int who, ByteString share) {
    try (QuorumkeepClient person =
        cluster.client(PEOPLE.get(who), cluster.nodes().get(who).clientAddress())) {
      UnsealRequest request = UnsealRequest.newBuilder().setShare(share).build();
      return person.withDeadline(ChaosInvariants.TIMEOUT).admin().unseal(request).getStatus();
    }
  }

  private static List<String> whoUnsealed(QuorumkeepClient admin) {
    return ChaosInvariants.verifiedTrail(admin).values().stream()
        .filter(record -> record.getOperation().equals("UNSEAL"))
        .map(AuditRecord::getPrincipal)
        .map(principal -> principal.substring(principal.lastIndexOf('/') + 1))
        .toList();
  }

  private static String retrieve(QuorumkeepClient client) {
    try (RetrievedKey key = client.withDeadline(ChaosInvariants.TIMEOUT).retrieve(CARD)) {
      StringBuilder material = new StringBuilder();
      key.useMaterial(bytes -> material.append(HexFormat.of().formatHex(bytes)));
      return material.toString();
    }
  }
}
