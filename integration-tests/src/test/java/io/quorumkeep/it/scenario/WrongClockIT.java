// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.fault.FakeWallClocks;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WrongClockIT {
  private static final String DOOMED = "namespaces/pay/keys/doomed";
  private static final String MONTHLY = "namespaces/pay/keys/monthly";

  private static final Duration MONTH = Duration.ofDays(30);
  private static final Duration A_MINUTE = Duration.ofMinutes(1);

  @Test
  void givenLeaderWhoseClockGoesWrong_whenOthersLeadAndAMonthPasses_thenKeysEndOnTheirDay(
      @TempDir Path directory) {
    try (LocalCluster cluster =
            LocalCluster.create(directory, FakeWallClocks.under(ClusterOptions.threeNodes()))
                .start();
        QuorumkeepClient client = cluster.client(LocalCluster.ADMIN)) {
      QuorumkeepClient patient = client.withDeadline(ChaosInvariants.TIMEOUT);
      QuorumkeepAdmin admin = patient.admin();
      admin.createKey(CommonRequests.createKey(DOOMED));
      admin.scheduleDestruction(
          ScheduleDestructionRequest.newBuilder()
              .setName(DOOMED)
              .setAfter(Times.duration(MONTH))
              .build());
      admin.createKey(
          CommonRequests.newKey(MONTHLY)
              .setOriginatorUsagePeriod(Times.duration(MONTH))
              .setRecipientUsagePeriod(Times.duration(MONTH))
              .build());
      NodeProcess wrong = cluster.leader();

      FakeWallClocks.set(wrong, Duration.ofDays(40));

      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .until(() -> wrong.readiness().contains("it is 40 days ahead of node-"));
      release(patient);
      NodeProcess next = cluster.leader();
      assertThat(next).isNotSameAs(wrong);
      assertThat(wrong.isReady()).isFalse();
      // Now the wrong one may be elected again, and must make way for the only other.
      next.pause();
      release(patient);
      next.resume();
      release(patient);
      assertThat(stateOfDoomed(admin)).isNotEqualTo(KeyState.KEY_STATE_DESTROYED);
      assertThat(logTime(patient))
          .isBetween(Instant.now().minus(A_MINUTE), Instant.now().plus(A_MINUTE));

      FakeWallClocks.set(wrong, Duration.ZERO);

      LocalCluster.awaitReady(wrong);
      try (QuorumkeepClient only = cluster.client(LocalCluster.ADMIN, wrong.clientAddress())) {
        release(only.withDeadline(ChaosInvariants.TIMEOUT));
      }

      cluster.nodes().forEach(NodeProcess::kill);
      cluster.nodes().forEach(node -> FakeWallClocks.set(node, MONTH.plusDays(1)));
      cluster.start();

      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .until(() -> stateOfDoomed(admin) == KeyState.KEY_STATE_DESTROYED);
      Key made = admin.createKey(CommonRequests.createKey("namespaces/pay/keys/later")).getKey();
      assertThat(Times.instant(made.getCreateTime())).isAfter(Instant.now().plus(MONTH));
    }
  }

  private static KeyState stateOfDoomed(QuorumkeepAdmin admin) {
    return admin.getKey(CommonRequests.getKey(DOOMED)).getKey().getState();
  }

  private static void release(QuorumkeepClient client) {
    try (RetrievedKey key = client.retrieve(MONTHLY)) {
      assertThat(key.version()).isEqualTo(1);
    }
  }

  private static Instant logTime(QuorumkeepClient admin) {
    return Times.instant(ChaosInvariants.verifiedTrail(admin).lastEntry().getValue().getTime());
  }
}
