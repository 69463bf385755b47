// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.DataKey;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievalResult;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.testing.Seeds;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.SealRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What somebody finds in the memory of nodes after their keys were used. */
class MemoryIT {
  private static final int KEYS = 70;

  /**
   * Of 280 secrets. BoringSSL keeps the last request of a connection, and the GC may move an array
   * that is in use.
   */
  private static final int LEFT_AT_MOST = 6;

  private static final Random RANDOM = new Random(Seeds.first());

  private static LocalCluster cluster;

  @BeforeAll
  static void start(@TempDir Path directory) {
    cluster = LocalCluster.create(directory, ClusterOptions.threeNodes()).start();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void givenKeysThatWereUsed_whenTheMemoryOfTheNodesIsSearched_thenNoCopyIsLeft() {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN)) {
      List<String> names = new ArrayList<>();
      for (int i = 0; i < KEYS; i++) {
        names.add("namespaces/pay/keys/k" + i);
        client
            .withDeadline(ChaosInvariants.TIMEOUT)
            .admin()
            .createKey(CommonRequests.createKey(names.get(i)));
      }
      List<byte[]> secrets = new ArrayList<>();
      names.forEach(name -> retrieve(client, name, secrets));
      for (RetrievalResult result : client.retrieveAll(names)) {
        keep(result.orElseThrow(), secrets);
      }
      names.forEach(name -> useInTheCluster(client, name, secrets));

      assertThat(new ProcessMemory(ProcessHandle.current().pid()).find(secrets))
          .as("copies in this process, which holds all of them")
          .hasSizeGreaterThanOrEqualTo(secrets.size());
      List<byte[]> name = List.of(names.get(0).getBytes(UTF_8));
      for (NodeProcess node : cluster.nodes()) {
        ProcessMemory memory = new ProcessMemory(node.pid());
        assertThat(memory.find(name)).as("what is no secret in %s", node.name()).isNotEmpty();
        assertThat(memory.find(secrets))
            .as("copies of secrets in %s", node.name())
            .hasSizeLessThanOrEqualTo(LEFT_AT_MOST);
      }
    }
  }

  @Test
  void givenOpenCluster_whenItIsSealed_thenTheEpochSecretIsInNoMemory() {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN)) {
      List<byte[]> secrets = epochSecrets(cluster.nodes().get(0));
      for (NodeProcess node : cluster.nodes()) {
        assertThat(new ProcessMemory(node.pid()).find(secrets)).as(node.name()).isNotEmpty();
      }

      QuorumkeepAdmin admin = client.withDeadline(ChaosInvariants.TIMEOUT).admin();
      admin.call(ClusterServiceGrpc.getSealMethod(), SealRequest.getDefaultInstance());

      for (NodeProcess node : cluster.nodes()) {
        assertThat(new ProcessMemory(node.pid()).find(secrets)).as(node.name()).isEmpty();
      }
      admin.liftSeal(LiftSealRequest.getDefaultInstance());
      cluster.awaitReady();
    }
  }

  /** As somebody reads them who has the disk of a node and its passphrase. */
  private static List<byte[]> epochSecrets(NodeProcess node) {
    try (KeyMaterialScanner forensics = new KeyMaterialScanner("", "")) {
      forensics.unseal(node);
      return forensics.epochSecrets();
    }
  }

  private static void retrieve(QuorumkeepClient client, String name, List<byte[]> secrets) {
    keep(client.withDeadline(ChaosInvariants.TIMEOUT).retrieve(name), secrets);
  }

  private static void keep(RetrievedKey key, List<byte[]> secrets) {
    try (key) {
      key.useMaterial(material -> secrets.add(material.clone()));
    }
  }

  /** Data goes in and comes out, and a new key comes out. */
  private static void useInTheCluster(QuorumkeepClient client, String name, List<byte[]> secrets) {
    byte[] context = {};
    byte[] plaintext = new byte[64];
    RANDOM.nextBytes(plaintext);
    secrets.add(client.decrypt(client.encrypt(name, plaintext, context), context));
    try (DataKey key = client.generateDataKey(name)) {
      secrets.add(key.plaintext().clone());
    }
  }
}
