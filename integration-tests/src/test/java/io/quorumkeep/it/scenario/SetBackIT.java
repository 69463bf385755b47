// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.audit.TrustedKeys;
import io.quorumkeep.client.witness.FileCosigner;
import io.quorumkeep.client.witness.Witness;
import io.quorumkeep.client.witness.WitnessServer;
import io.quorumkeep.it.chaos.Checks;
import io.quorumkeep.it.cluster.ClusterOptions;
import io.quorumkeep.it.cluster.CommandRun;
import io.quorumkeep.it.cluster.LocalCluster;
import io.quorumkeep.it.cluster.NodeProcess;
import io.quorumkeep.it.cluster.Requests;
import io.quorumkeep.v1.GetCheckpointRequest;
import io.quorumkeep.v1.ListCheckpointKeysRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetBackIT {
  private static final String KEY = "namespaces/pay/keys/card";

  @TempDir Path directory;

  @Test
  void givenWitness_whenAllDisksAreFromYesterday_thenNobodyIsServedUntilANewClusterIsRecovered()
      throws Exception {
    Path trust = Files.createFile(directory.resolve("trusted.keys"));
    Path memory = Files.createDirectory(directory.resolve("witness"));
    InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (Witness witness =
            new Witness(
                new Witness.Parts(memory, FileCosigner.in(memory), null, trust, List.of()),
                line -> {});
        WitnessServer server = new WitnessServer(witness, loopback, null);
        LocalCluster cluster = clusterWith(server, witness.key()).start()) {
      TrustedKeys trusted;
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, Checks.PATIENCE)) {
        client.admin().createKey(Requests.createKey(KEY));
        String keys =
            String.join(
                "\n",
                client
                    .admin()
                    .listCheckpointKeys(ListCheckpointKeysRequest.getDefaultInstance())
                    .getKeysList());
        Files.writeString(trust, keys);
        trusted = TrustedKeys.parse(keys + "\n" + witness.key());
      }
      List<Path> yesterday = copyDisks(cluster);
      Checkpoint witnessed;
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, Checks.PATIENCE)) {
        client.admin().suspendKey(SuspendKeyRequest.newBuilder().setName(KEY).build());
        witnessed = trusted.verify(fresh(client));
      }
      Path file = cluster.node("node-1").data().resolve("checkpoints");
      await()
          .atMost(Checks.PATIENCE)
          .until(() -> Files.exists(file) && Files.readString(file).contains(witnessed.text()));

      setBack(cluster, yesterday);

      for (NodeProcess node : cluster.nodes()) {
        await().atMost(Checks.PATIENCE).until(node::readiness, text -> text.contains("set back"));
        assertThat(node.readiness())
            .containsPattern("records \\d+ to " + witnessed.sequence() + " are missing");
        assertThat(node.isReady()).isFalse();
        await().atMost(Checks.PATIENCE).untilAsserted(() -> assertRefuses(cluster, node));
      }
      assertThat(CommandRun.ofClient(cluster, "cluster", "status").output())
          .contains("are missing");
      assertRecoversUnderAnotherName(cluster, witnessed);
      assertEmptyDisksFormNoCluster(cluster, witnessed);
    }
  }

  private static void assertEmptyDisksFormNoCluster(LocalCluster cluster, Checkpoint old) {
    cluster.nodes().forEach(NodeProcess::loseDisk);
    cluster.nodes().forEach(NodeProcess::start);

    String id = old.origin().substring(Checkpoint.originOf("").length());
    for (NodeProcess node : cluster.nodes()) {
      await()
          .atMost(Checks.PATIENCE)
          .until(node::readiness, text -> text.contains("holds a checkpoint of cluster " + id));
      assertThat(node.isReady()).isFalse();
    }
  }

  private LocalCluster clusterWith(WitnessServer server, VerifierKey key) {
    String witnesses = "[{url: \"" + server.address() + "\", key: \"" + key + "\"}]";
    return LocalCluster.create(
        directory.resolve("cluster"),
        ClusterOptions.threeNodes().withEnvironment("QUORUMKEEP_AUDIT_WITNESSES", witnesses));
  }

  /** As a snapshot of the disks would be, while the nodes stand still. */
  private List<Path> copyDisks(LocalCluster cluster) throws IOException {
    List<Path> copies = new ArrayList<>();
    cluster.nodes().forEach(NodeProcess::pause);
    for (NodeProcess node : cluster.nodes()) {
      Path copy = directory.resolve("yesterday-" + node.name());
      try (Stream<Path> files = Files.walk(node.data())) {
        for (Path each : files.toList()) {
          Files.copy(
              each, copy.resolve(node.data().relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
      copies.add(copy);
    }
    cluster.nodes().forEach(NodeProcess::resume);
    return copies;
  }

  private static void setBack(LocalCluster cluster, List<Path> disks) throws IOException {
    cluster.nodes().forEach(NodeProcess::kill);
    for (int i = 0; i < disks.size(); i++) {
      cluster.nodes().get(i).loseDisk();
      Files.move(disks.get(i), cluster.nodes().get(i).data());
    }
    cluster.nodes().forEach(NodeProcess::start);
  }

  private static void assertRefuses(LocalCluster cluster, NodeProcess node) {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, node.clientAddress())) {
      assertThatThrownBy(() -> client.retrieve(KEY).close())
          .isInstanceOfSatisfying(
              QuorumkeepException.class, e -> assertThat(e.reason()).isEqualTo("CLUSTER_SET_BACK"));
    }
  }

  private static void assertRecoversUnderAnotherName(LocalCluster cluster, Checkpoint old)
      throws IOException {
    cluster.nodes().forEach(NodeProcess::kill);
    NodeProcess recovered = cluster.successor("recovered");
    String from = cluster.node("node-1").data().toString();
    CommandRun recover =
        CommandRun.ofServer(
            "recover", "--config", recovered.config().toString(), "--from", from, "--yes");
    assertThat(recover.exitCode()).as(recover.output()).isZero();
    recovered.start();
    LocalCluster.awaitReady(recovered);

    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, recovered.clientAddress())) {
      Checkpoint next = Checkpoint.parse(fresh(client.withDeadline(Checks.PATIENCE)).text());
      assertThat(next.origin()).isNotEqualTo(old.origin());
      assertThat(next.firstSequence()).isGreaterThan(old.firstSequence());
    }
  }

  private static SignedNote fresh(QuorumkeepClient client) {
    return SignedNote.parse(
        client
            .admin()
            .getCheckpoint(GetCheckpointRequest.newBuilder().setFresh(true).build())
            .getCheckpoint());
  }
}
