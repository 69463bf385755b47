// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.ContinuousBackup;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.dev.demo.DisasterDemo;
import io.quorumkeep.it.scenario.LocalWitness;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * {@code demo disaster} with the archive in each cloud, and then a second restore that goes back.
 */
@RealClients
@Tag("stores")
class DisasterIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource
  void givenArchive_whenAllDisksAreLostUnderLoad_thenEveryCiphertextDecrypts(
      EmulatedStore.Cloud cloud) throws Exception {
    try (LocalCluster cluster =
            LocalCluster.create(directory.resolve("site"), ClusterOptions.threeNodes()).openHttp();
        ThirdPartyClients user =
            new ThirdPartyClients(directory.resolve("store"), cluster, cluster.nodes().get(0));
        EmulatedStore store = EmulatedStore.start(cloud, user);
        LocalWitness witness = new LocalWitness(directory)) {
      for (NodeProcess node : cluster.nodes()) {
        witness.configure(node);
      }
      try (QuorumkeepClient admin = cluster.start().client(LocalCluster.ADMIN, TIMEOUT)) {
        witness.cosign(admin);
      }
      StoreGateway gateway = store.gateway();
      gateway.fault = request -> gateway.isAuthenticated(request) ? StoreGateway.PASS : 401;
      CommandRun.Room room = new CommandRun.Room(List.of(), TIMEOUT, store.environment());
      try (ContinuousBackup backup =
          new ContinuousBackup(cluster, store.url() + "/disaster", room)) {
        long beforeLoad =
            new DisasterDemo(new PrintWriter(System.out, true, UTF_8), cluster, backup).run();

        NodeProcess earlier = cluster.successor("earlier");
        witness.configure(earlier);
        assertThat(backup.restore(earlier, "--until=record:" + beforeLoad))
            .contains(
                "an earlier restore, as quorumkeep.local/restored, closed this archive",
                "now tells the old cluster that it has a successor",
                "lost key: namespaces/load/keys/k0-0",
                "reapplied: SUSPEND_KEY " + DisasterDemo.SUSPENDED_KEY);
      }
    }
  }
}
