// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.awaitility.Awaitility.await;

import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.fault.LogWatch;
import io.quorumkeep.it.fault.PeerNetwork.Partition;
import io.quorumkeep.it.fault.RaftFiles;
import io.quorumkeep.it.fault.Tripwire;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * In the release dea80474, no node can lead whose log ends in the middle of a promotion. The next
 * build must get such a cluster back.
 */
@Tag("long")
class StuckPromotionIT {
  private static final String RELEASE = "dea80474";

  /** The term rises by so much only if each winner fails to lead. */
  private static final int FAILED_TERMS = 2;

  /** Long, so that only the fault causes an election, even on a busy machine. */
  private static final ClusterOptions OPTIONS =
      ClusterOptions.threeNodes()
          .withEnvironment("QUORUMKEEP_RAFT_ELECTION_TIMEOUT_MIN", "2s")
          .withEnvironment("QUORUMKEEP_RAFT_ELECTION_TIMEOUT_MAX", "3s");

  @Test
  void givenReleaseStuckInAPromotion_whenItsNodesGetThisBuild_thenItServesWithEveryKey(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    OlderBuild older = OlderBuild.of(RELEASE);
    try (ProxiedCluster cluster = new ProxiedCluster(directory.resolve("cluster"), OPTIONS, 1)) {
      cluster.nodes().forEach(older::installOn);
      cluster.start();
      NodeProcess promoted = cluster.nextSpare();
      LogWatch hasEntry = new LogWatch(cluster.nodes(), entry -> entry.hasVoter(promoted));
      // Only the promoted node could lead with the joint configuration, so it must not campaign.
      Partition noCandidate =
          cluster
              .network()
              .block(flow ->
                  flow.isRequest() && flow.from().equals(promoted) && hasEntry.test(promoted));
      try (noCandidate) {
        interruptPromotion(cluster, hasEntry);
        awaitStuck(cluster);
        cluster.nodes().forEach(NodeProcess::kill);
      }

      cluster.nodes().forEach(OlderBuild::uninstallFrom);
      cluster.nodes().forEach(NodeProcess::start);

      cluster.awaitService();
      cluster.verify();
    }
  }

  private static void awaitStuck(ProxiedCluster cluster) {
    long term = RaftFiles.lastTerm(cluster.nodes());
    await("the cluster is stuck")
        .atMost(ProxiedCluster.TIMEOUT)
        .until(() ->
            RaftFiles.lastTerm(cluster.nodes()) >= term + FAILED_TERMS
                && cluster.nodes().stream().noneMatch(NodeProcess::isReady));
  }

  /** All nodes get the joint configuration, but the leader hears none of them confirm it. */
  private static void interruptPromotion(ProxiedCluster cluster, LogWatch hasEntry) {
    NodeProcess promoted = cluster.nextSpare();
    NodeProcess replaced = cluster.other(cluster.leader());
    Tripwire promotion =
        cluster.holdAt(entry -> entry.hasVoter(promoted), () -> cluster.replace(replaced));
    NodeProcess leader = cluster.leader();
    long term = RaftFiles.lastTerm(cluster.nodes());
    Partition deaf =
        cluster.network().block(flow -> flow.to().equals(leader) && hasEntry.test(flow.from()));
    try (deaf) {
      promotion.close();
      await("the others start an election")
          .atMost(ProxiedCluster.TIMEOUT)
          .until(() -> RaftFiles.lastTerm(cluster.nodes()) > term);
    }
  }
}
