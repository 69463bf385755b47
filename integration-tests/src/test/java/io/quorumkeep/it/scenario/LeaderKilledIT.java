// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.audit.AuditTopic;
import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.KeyCreationLoad;
import io.quorumkeep.it.chaos.RetrievalLoad;
import io.quorumkeep.v1.AuditRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scenario of the first tier, so it needs nothing but a JDK, and has no bound on speed. */
class LeaderKilledIT {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final int CALLERS = 6;
  private static final Duration BETWEEN_KEYS = Duration.ofMillis(200);

  @Test
  void givenLoad_whenTheLeaderIsKilled_thenNothingAcknowledgedIsLostAndEveryReleaseIsRecorded(
      @TempDir Path directory) throws Exception {
    try (KafkaBroker broker = KafkaBroker.openOrCreate(directory.resolve("kafka"));
        LocalCluster cluster =
            LocalCluster.create(
                    directory.resolve("cluster"), ClusterOptions.threeNodes().publishingTo(broker))
                .startWith(broker);
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      admin.admin().createKey(CommonRequests.createKey(KEY));
      List<QuorumkeepClient> callers =
          Stream.generate(() -> cluster.client(LocalCluster.ADMIN)).limit(CALLERS).toList();
      List<String> created;
      List<RetrievalLoad.Release> releases;
      try (RetrievalLoad traffic = RetrievalLoad.start(callers, List.of(KEY));
          KeyCreationLoad creating = KeyCreationLoad.start(admin, BETWEEN_KEYS)) {
        await()
            .atMost(ChaosInvariants.TIMEOUT)
            .until(() -> traffic.released() > 100 && !creating.acknowledged().isEmpty());
        NodeProcess leader = cluster.leader();

        leader.kill();

        traffic.awaitMore(300);
        leader.start();
        traffic.throttleDuring(() -> LocalCluster.awaitReady(leader));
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
      NavigableMap<Long, AuditRecord> trail = ChaosInvariants.verifiedTrail(admin);
      ChaosInvariants.everyReleaseIsRecorded(releases, trail);
      ChainSummary published =
          new VerifiedTopic(broker, AuditTopic.DEFAULT_NAME).awaitRecord(trail.lastKey());
      assertThat(published.firstSequence()).isEqualTo(1);
      assertThat(published.records()).isEqualTo(published.lastSequence());
      ChaosInvariants.replicasAreEqual(cluster);
    }
  }
}
