// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.MemberContact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators learn from a cluster that works, and from one that has lost its quorum. */
class DiagnosisIT {
  private static final String PASSPHRASE = "for trying the cluster out only";

  @TempDir Path directory;

  @Test
  void givenCluster_whenNodesStop_thenDoctorAndStatusSayWhatIsWrong() throws Exception {
    try (LocalCluster cluster =
        ReusedJvms.cluster(directory.resolve("cluster"), ClusterOptions.threeNodes()).start()) {
      NodeProcess first = cluster.nodes().get(0);
      Path config = first.data().resolveSibling("node.yaml");

      CommandRun well = CommandRun.ofServer("doctor", "--config", config.toString());
      assertThat(well.output())
          .containsPattern("ok +node +runs version")
          .containsPattern("ok +client plane +certificate expires at")
          .containsPattern("ok +node-2 +responds; the local clock is")
          .containsPattern("ok +node-3 +responds; the local clock is")
          .doesNotContain("BROKEN");
      assertThat(well.exitCode()).isZero();

      assertAnotherNodeIsNotTakenForIt(config);

      Path bundle = directory.resolve("debug.zip");
      CommandRun.ofServer(
          "debug", "bundle", "--config", config.toString(), "--out", bundle.toString());
      Map<String, String> parts = unpacked(bundle);
      assertThat(parts.get("metrics.txt")).contains("quorumkeep_build_info");
      assertThat(parts.get("threads.txt")).contains("group-commit");
      assertThat(parts.get("configuration.txt")).contains("members[2].node: node-3");
      assertThat(parts.get("readiness.txt")).contains("readyz check passed");
      assertThat(String.join("", parts.values())).doesNotContain(PASSPHRASE, "PRIVATE KEY");

      cluster.nodes().get(1).stop();
      cluster.nodes().get(2).kill();

      CommandRun sick = CommandRun.ofServer("doctor", "--config", config.toString());
      assertThat(sick.output())
          .containsPattern("BROKEN +node-2 +no response from")
          .containsPattern("BROKEN +node-3 +no response from");
      assertThat(sick.exitCode()).isEqualTo(1);
      survivorKnowsSinceWhenTheOthersAreMissing(cluster, first);

      Crash.ofAll(cluster);
      CommandRun stopped = CommandRun.ofServer("doctor", "--config", config.toString());
      assertThat(stopped.output())
          .containsPattern("notice +node +it is not running")
          .containsPattern("ok +peer port .* is free")
          .containsPattern("notice +node-2 +no response from");
      assertThat(stopped.exitCode()).isZero();
    }
  }

  /** The configuration of a node that is not running, with the ports of one that is. */
  private static void assertAnotherNodeIsNotTakenForIt(Path config) throws IOException {
    Path other =
        Files.writeString(
            config.resolveSibling("other.yaml"),
            Files.readString(config).replace("dataDirectory: data", "dataDirectory: other"));

    assertThat(CommandRun.ofServer("doctor", "--config", other.toString()).output())
        .containsPattern("notice +node +it is not running")
        .containsPattern("BROKEN +operations port +cannot listen");
    Path bundle = config.resolveSibling("other.zip");
    CommandRun.ofServer(
        "debug", "bundle", "--config", other.toString(), "--out", bundle.toString());
    assertThat(unpacked(bundle).get("metrics.txt")).isEmpty();
  }

  private static void survivorKnowsSinceWhenTheOthersAreMissing(
      LocalCluster cluster, NodeProcess survivor) {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, survivor.clientAddress())) {
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .untilAsserted(() -> {
            GetNodeStatusResponse seen =
                client.admin().getNodeStatus(GetNodeStatusRequest.getDefaultInstance());
            assertThat(seen.getLeader()).isEmpty();
            assertThat(seen.getProblemsList())
                .anyMatch(problem -> problem.startsWith("no leader is known"));
            assertThat(seen.getMembersList())
                .hasSize(3)
                .filteredOn(MemberContact::hasLastHeardTime)
                .extracting(MemberContact::getNode)
                .containsExactly("node-2", "node-3");
          });
    }
  }

  private static Map<String, String> unpacked(Path bundle) throws IOException {
    Map<String, String> parts = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(bundle))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        parts.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
      }
    }
    return parts;
  }
}
