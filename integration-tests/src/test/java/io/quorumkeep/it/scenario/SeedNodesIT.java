// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.MembershipDriver;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes find their cluster by the members in their configuration, with default timeouts. */
@Tag("long")
class SeedNodesIT {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final String WARNING = "it may form a second cluster";

  @Test
  void givenGrownCluster_whenAllNodesMoveAndTheFirstLosesItsDisk_thenItStaysOneCluster(
      @TempDir Path directory) throws IOException {
    ClusterOptions one = new ClusterOptions(1, null, List.of(), Map.of());
    try (LocalCluster cluster = LocalCluster.create(directory, one).start()) {
      NodeProcess first = cluster.node("node-1");
      assertThat(first.readiness()).doesNotContain(WARNING);
      String clusterId;
      try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
        admin.admin().createKey(CommonRequests.createKey(KEY));
        MembershipDriver driver = new MembershipDriver(cluster, admin.admin());
        driver.add(cluster.addNode(one), cluster.addNode(one));
        driver.awaitVotes();
        clusterId = status(admin).getClusterId();
        assertWarns(first, admin);
      }

      cluster.nodes().forEach(NodeProcess::kill);
      cluster.nodes().forEach(NodeProcess::move);
      for (NodeProcess node : cluster.nodes()) {
        listAll(node, cluster.nodes());
      }
      cluster.nodes().forEach(NodeProcess::start);
      cluster.awaitReady();
      assertThat(first.readiness()).doesNotContain(WARNING);
      assertThat(first.get("/metrics")).contains("quorumkeep_sole_seed 0");
      awaitAddressesInTheLog(cluster);

      first.kill();
      first.loseDisk();
      first.start();
      LocalCluster.awaitReady(first);
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, first.clientAddress())) {
        QuorumkeepClient patient = client.withDeadline(ChaosInvariants.TIMEOUT);
        assertThat(status(patient).getClusterId()).isEqualTo(clusterId);
        patient.retrieve(KEY).close();
      }
    }
  }

  private static void assertWarns(NodeProcess first, QuorumkeepClient ofFirst) {
    assertThat(first.readiness()).contains("[!]seeds", WARNING, "node-2, node-3");
    assertThat(first.get("/metrics")).contains("quorumkeep_sole_seed 1");
    assertThat(first.output()).content().containsOnlyOnce(WARNING);
    assertThat(
            ofFirst
                .admin()
                .getNodeStatus(GetNodeStatusRequest.getDefaultInstance())
                .getWarningsList())
        .anyMatch(warning -> warning.contains(WARNING));
  }

  private static void awaitAddressesInTheLog(LocalCluster cluster) {
    List<String> addresses = cluster.nodes().stream().map(SeedNodesIT::peerAddress).toList();
    try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .untilAsserted(() ->
              assertThat(status(admin).getMembersList())
                  .extracting(Member::getPeerAddress)
                  .isEqualTo(addresses));
    }
  }

  private static void listAll(NodeProcess node, List<NodeProcess> all) throws IOException {
    String members =
        all.stream()
            .map(each ->
                ("{node: " + each.name())
                    + (", peerAddress: '" + peerAddress(each) + "'")
                    + (", clientAddress: '" + each.clientAddress() + "'}"))
            .collect(Collectors.joining(", ", "members: [", "]\n"));
    String before = Files.readString(node.config());
    Files.writeString(node.config(), before.replaceFirst("members:\n(  - .*\n)+", members));
  }

  private static String peerAddress(NodeProcess node) {
    return "127.0.0.1:" + node.peerPort();
  }

  private static GetClusterStatusResponse status(QuorumkeepClient client) {
    return client.admin().getClusterStatus(GetClusterStatusRequest.getDefaultInstance());
  }
}
