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
import io.quorumkeep.it.chaos.KeyCreationLoad;
import io.quorumkeep.it.chaos.RetrievalLoad;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaderKilledIT {
  private static final String KEY = "namespaces/pay/keys/card";

  @Test
  void givenLoad_whenTheLeaderIsKilled_thenNothingAcknowledgedIsLostAndEveryReleaseIsRecorded(
      @TempDir Path directory) throws Exception {
    try (LocalCluster cluster =
            LocalCluster.create(directory, ClusterOptions.threeNodes()).start();
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN)) {
      admin.withDeadline(ChaosInvariants.TIMEOUT).admin().createKey(CommonRequests.createKey(KEY));
      List<QuorumkeepClient> callers = callers(cluster, 6);
      List<String> created;
      List<RetrievalLoad.Release> releases;
      try (RetrievalLoad traffic = RetrievalLoad.start(callers, List.of(KEY));
          KeyCreationLoad creating = KeyCreationLoad.start(admin)) {
        await().atMost(ChaosInvariants.TIMEOUT).until(() -> traffic.released() > 100);
        NodeProcess leader = cluster.leader();

        leader.kill();

        traffic.awaitMore(300);
        leader.start();
        LocalCluster.awaitReady(leader);
        traffic.awaitMore(100);
        creating.stop();
        traffic.stop();
        created = creating.acknowledged();
        releases = traffic.releases();
      } finally {
        callers.forEach(QuorumkeepClient::close);
      }

      assertThat(created).isNotEmpty();
      ChaosInvariants.everyKeyIsThere(admin, created);
      assertThat(releases.stream().map(RetrievalLoad.Release::materialHash).distinct()).hasSize(1);
      ChaosInvariants.everyReleaseIsRecorded(releases, ChaosInvariants.verifiedTrail(admin));
      ChaosInvariants.replicasAreEqual(cluster);
    }
  }

  private static List<QuorumkeepClient> callers(LocalCluster cluster, int count) {
    List<QuorumkeepClient> clients = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      clients.add(cluster.client(LocalCluster.ADMIN));
    }
    return clients;
  }
}
