// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static io.quorumkeep.it.scenario.FollowerLeftBehindIT.logFiles;
import static io.quorumkeep.it.scenario.ProxiedCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.fault.PeerNetwork.Partition;
import io.quorumkeep.it.fault.RaftFiles;
import io.quorumkeep.raft.testing.TestCluster;
import io.quorumkeep.v1.TransferLeadershipRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A voter is down while three grow to five. It returns, gets a snapshot from before the last
 * election and one append, and is cut off with a voter that lags. In release 0.4, those two elect a
 * leader.
 */
@Tag("long")
class MinorityIT {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final int AT_ONCE = 16;

  /** The timeouts are long, so that only the test causes elections. */
  private static final ClusterOptions OPTIONS =
      ClusterOptions.threeNodes()
          .withEnvironment("QUORUMKEEP_RAFT_ELECTION_TIMEOUT_MIN", "3s")
          .withEnvironment("QUORUMKEEP_RAFT_ELECTION_TIMEOUT_MAX", "4s")
          .withEnvironment("QUORUMKEEP_RAFT_SNAPSHOT_THRESHOLD", "1500")
          .withEnvironment("QUORUMKEEP_RAFT_SEGMENT_SIZE_BYTES", "1048576");

  /**
   * The parameter has the numbers of the nodes that run release 0.4: none, the majority, or the
   * minority.
   */
  @ParameterizedTest
  @ValueSource(strings = {"", "145", "23"})
  void givenVoterThatMissedTheGrowthToFive_whenItIsCutOffAfterASnapshot_thenOnlyTheMajorityServes(
      String older, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(directory, OPTIONS, 2)) {
      for (int digit : older.chars().toArray()) {
        OlderBuild.of("5655764f").installOn(cluster.nodes().get(digit - '1'));
      }
      NodeProcess first = cluster.nodes().get(0);
      NodeProcess lagging = cluster.nodes().get(1);
      NodeProcess absent = cluster.nodes().get(2);
      List<NodeProcess> minority = List.of(lagging, absent);
      cluster.start();
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, first)) {
        // A leader on 0.4 miscounts the voters until all have entered.
        await()
            .atMost(TIMEOUT)
            .until(() ->
                ChaosInvariants.verifiedTrail(client.withDeadline(TIMEOUT)).values().stream()
                        .filter(each -> each.getOperation().equals("ENTER_CLUSTER"))
                        .count()
                    >= 3);
      }
      absent.kill();
      cluster.add();
      NodeProcess last = cluster.add();
      cluster.awaitService();
      lagging.kill();

      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, first)) {
        QuorumkeepClient patient = client.withDeadline(TIMEOUT);
        lead(cluster, patient.admin(), last);
        long snapshot = snapshotAndFill(patient, first);
        lead(cluster, patient.admin(), first);

        Predicate<NodeProcess> hasAppend = node -> logFiles(node).getMax() > snapshot;
        Partition split =
            cluster
                .network()
                .block(flow ->
                    minority.contains(flow.from()) != minority.contains(flow.to())
                        && hasAppend.test(absent));
        try (split) {
          absent.start();
          await("the append").atMost(TIMEOUT).until(() -> hasAppend.test(absent));
          lagging.start();
          assertServesNothing(cluster, minority);
          assertThat(RaftFiles.snapshotIndex(absent)).isEqualTo(snapshot);
          assertThat(logFiles(absent).getMax())
              .as("it has missed the election")
              .isLessThan(logFiles(first).getMax());
          patient.admin().createKey(CommonRequests.createKey(KEY + "-majority"));
        }
      }
      cluster.awaitService();
      // A snapshot brings the sender's audit sums, and release 0.4 includes those in /digest.
      for (int digit : older.chars().toArray()) {
        NodeProcess node = cluster.nodes().get(digit - '1');
        node.stop();
        OlderBuild.uninstallFrom(node);
        node.start();
        LocalCluster.awaitReady(node);
      }
      cluster.verify();
    }
  }

  private static void lead(ProxiedCluster cluster, QuorumkeepAdmin admin, NodeProcess node) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(QuorumkeepException.class)
        .until(() -> {
          admin.transferLeadership(
              TransferLeadershipRequest.newBuilder().setNode(node.name()).build());
          return cluster.leader().equals(node);
        });
  }

  /**
   * Has the node purge all of its present log, and then write more than two appends hold. Returns
   * the snapshot's index.
   */
  private static long snapshotAndFill(QuorumkeepClient client, NodeProcess node) {
    long present = logFiles(node).getMax();
    client.admin().createKey(CommonRequests.createKey(KEY));
    fill(client.admin(), 6);
    long before = RaftFiles.snapshotIndex(node);
    await("a purge")
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          client.retrieve(KEY).close();
          return RaftFiles.snapshotIndex(node) > before && logFiles(node).getMin() > present;
        });
    long snapshot = RaftFiles.snapshotIndex(node);
    fill(client.admin(), 10);
    return snapshot;
  }

  private static void fill(QuorumkeepAdmin admin, int mebibytes) {
    for (int kibibytes = 0; kibibytes < mebibytes << 10; kibibytes += 12 * AT_ONCE) {
      TestCluster.atOnce(Collections.nCopies(AT_ONCE, admin), FollowerLeftBehindIT::createLargeKey);
    }
  }

  private static void assertServesNothing(ProxiedCluster cluster, List<NodeProcess> minority) {
    await()
        .atMost(TIMEOUT)
        .until(() -> minority.stream().allMatch(node -> node.get("/livez") != null));
    long term = RaftFiles.lastTerm(minority);
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, minority.get(1))) {
      QuorumkeepAdmin admin = client.withDeadline(Duration.ofSeconds(30)).admin();
      assertThatThrownBy(() -> admin.createKey(CommonRequests.createKey(KEY + "-minority")))
          .isInstanceOf(QuorumkeepException.class);
    }
    await()
        .during(Duration.ofSeconds(10))
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> {
          assertThat(RaftFiles.lastTerm(minority)).isLessThanOrEqualTo(term);
          assertThat(minority)
              .allSatisfy(node -> assertThat(node.readiness()).contains("no leader is known"));
        });
  }
}
