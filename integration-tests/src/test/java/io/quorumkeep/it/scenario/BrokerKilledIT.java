// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.RetrievalLoad;
import io.quorumkeep.it.kafka.SharedBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("kafka")
class BrokerKilledIT {
  @RegisterExtension static final SharedBroker KAFKA = new SharedBroker();

  private static final String KEY = "namespaces/pay/keys/card";

  @Test
  void givenLoad_whenTheBrokerAndTheLeaderAreKilled_thenTheTopicIsDenseAndChainedAtTheEnd(
      @TempDir Path directory) {
    KafkaBroker broker = KAFKA.broker();
    VerifiedTopic topic = VerifiedTopic.create(broker, KAFKA.newTopic());
    try (LocalCluster cluster = ReusedJvms.cluster(directory, topic.threeNodes()).start();
        QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN)) {
      QuorumkeepClient patient = admin.withDeadline(ChaosInvariants.TIMEOUT);
      patient.admin().createKey(CommonRequests.createKey(KEY));
      List<RetrievalLoad.Release> releases;
      try (RetrievalLoad traffic =
          RetrievalLoad.start(List.of(patient, patient, patient), List.of(KEY))) {
        await().atMost(ChaosInvariants.TIMEOUT).until(() -> traffic.released() > 200);

        traffic.throttleDuring(() -> freezeThePublishingFollower(cluster));
        broker.kill();
        traffic.awaitMore(200);
        NodeProcess leader = cluster.leader();
        leader.kill();
        traffic.throttleDuring(broker::start);
        traffic.awaitMore(200);
        leader.start();
        traffic.throttleDuring(() -> LocalCluster.awaitReady(leader));
        traffic.stop();
        releases = traffic.releases();
      }

      ChaosInvariants.everyReleaseIsRecorded(releases, ChaosInvariants.verifiedTrail(patient));
      long last = ChaosInvariants.verifiedTrail(patient).lastKey();
      ChainSummary published = topic.awaitRecord(last);
      assertThat(published.firstSequence()).isEqualTo(1);
      assertThat(published.records()).isEqualTo(published.lastSequence());
      ChaosInvariants.replicasAreEqual(cluster);
    }
  }

  /** It wakes up with an open producer, after the leader has taken the job back. */
  private static void freezeThePublishingFollower(LocalCluster cluster) {
    NodeProcess follower = awaitPublisherOtherThan(cluster, cluster.leader());
    follower.pause();
    var unused = awaitPublisherOtherThan(cluster, follower);
    follower.resume();
    LocalCluster.awaitReady(follower);
  }

  private static NodeProcess awaitPublisherOtherThan(LocalCluster cluster, NodeProcess other) {
    List<NodeProcess> nodes = cluster.nodes().stream().filter(node -> !node.equals(other)).toList();
    String metric = "quorumkeep_audit_published_total";
    List<Double> before = nodes.stream().map(node -> node.metric(metric)).toList();
    return await("a publisher")
        .atMost(ChaosInvariants.TIMEOUT.multipliedBy(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () ->
                nodes.stream()
                    .filter(node -> node.metric(metric) > before.get(nodes.indexOf(node)))
                    .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }
}
