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
import io.quorumkeep.it.chaos.SeaweedS3Server;
import io.quorumkeep.it.scenario.LocalWitness;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code demo disaster} with the archive in S3, and then a second restore that goes back. */
@RealClients
@Tag("long")
class DisasterIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path directory;

  @Test
  void givenArchiveInS3_whenAllDisksAreLostUnderLoad_thenEveryCiphertextDecrypts()
      throws IOException {
    try (LocalCluster cluster =
            LocalCluster.create(directory.resolve("site"), ClusterOptions.threeNodes()).openHttp();
        ThirdPartyClients user =
            new ThirdPartyClients(directory.resolve("s3"), cluster, cluster.nodes().get(0));
        SeaweedS3Server s3 = new SeaweedS3Server(user);
        LocalWitness witness = new LocalWitness(directory)) {
      for (NodeProcess node : cluster.nodes()) {
        witness.configure(node);
      }
      try (QuorumkeepClient admin = cluster.start().client(LocalCluster.ADMIN, TIMEOUT)) {
        witness.cosign(admin);
      }
      CommandRun.Room room = new CommandRun.Room(List.of(), TIMEOUT, s3.environment());
      try (ContinuousBackup backup =
          new ContinuousBackup(cluster, "s3://" + SeaweedS3Server.BUCKET + "/disaster", room)) {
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
