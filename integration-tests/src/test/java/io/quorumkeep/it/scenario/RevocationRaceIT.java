// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.RetrievalLoad;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@OnCommonCluster
class RevocationRaceIT {
  private static final int ROUNDS = 10;
  private static final int CALLERS_FOR_EACH_NODE = 2;

  @Test
  void givenCallersOnAllNodes_whenAKeyIsRevoked_thenNothingThatStartsAfterwardsIsReleased(
      LocalCluster cluster) {
    try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN)) {
      QuorumkeepClient patient = admin.withDeadline(ChaosInvariants.TIMEOUT);
      List<QuorumkeepClient> callers = new ArrayList<>();
      for (NodeProcess node : cluster.nodes()) {
        for (int i = 0; i < CALLERS_FOR_EACH_NODE; i++) {
          callers.add(cluster.client(LocalCluster.ADMIN, node.clientAddress()));
        }
      }
      for (int round = 0; round < ROUNDS; round++) {
        race(patient.admin(), callers, "namespaces/revocation/keys/card-" + round, round);
      }
      callers.forEach(QuorumkeepClient::close);
      ChaosInvariants.replicasAreEqual(cluster);
    }
  }

  private static void race(
      QuorumkeepAdmin admin, List<QuorumkeepClient> callers, String key, int round) {
    admin.createKey(CommonRequests.createKey(key));
    try (RetrievalLoad traffic = RetrievalLoad.start(callers, List.of(key))) {
      await().atMost(ChaosInvariants.TIMEOUT).until(() -> traffic.released() > 60);

      if (round % 2 == 0) {
        admin.suspendKey(SuspendKeyRequest.newBuilder().setName(key).build());
      } else {
        admin.revokeKey(
            CommonRequests.revokeKey(key, RevocationReason.REVOCATION_REASON_KEY_COMPROMISE));
      }

      long acknowledged = System.nanoTime();
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .until(() ->
              traffic.refusals().stream().filter(r -> r.startNanos() > acknowledged).count() > 60);
      assertThat(traffic.releases())
          .as("releases that began after the acknowledgement")
          .noneMatch(release -> release.startNanos() > acknowledged);
    }
  }
}
