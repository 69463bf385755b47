// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.MembershipDriver;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.testing.Seeds;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.Member;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import io.quorumkeep.v1.TransferLeadershipRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * An upgrade, as docs/operations/upgrades.md describes it: a release and this build run side by
 * side under load, with a rollback and a replacement. No request may fail, and nothing may be lost.
 */
final class RollingUpgrade {
  private static final int LEVEL = OperationRegistry.all().highestLevel();

  private RollingUpgrade() {}

  static void from(OlderBuild release, Path directory) throws Exception {
    long seed = Seeds.first();
    System.err.println("the order of restarts, and the leader: -Dquorumkeep.seed=" + seed);
    Random random = new Random(seed);
    try (LocalCluster cluster = LocalCluster.create(directory, ClusterOptions.threeNodes())) {
      cluster.nodes().forEach(release::installOn);
      List<NodeProcess> order = new ArrayList<>(cluster.start().nodes());
      Collections.shuffle(order, random);
      NodeProcess spare = cluster.addNode(ClusterOptions.threeNodes());
      try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
          UpgradeLoad load = new UpgradeLoad(admin)) {
        new Rollout(cluster, admin.admin(), release, load)
            .run(order, spare, order.get(random.nextInt(order.size())));

        load.assertNothingIsLost(cluster);
      }
    }
  }

  /** The steps of the operator. The cluster must serve after each. */
  private record Rollout(
      LocalCluster cluster, QuorumkeepAdmin admin, OlderBuild release, UpgradeLoad load) {
    /**
     * Upgrades two nodes and rolls the first back. The spare node, with this build, replaces the
     * third. Then the first gets this build again, on an empty disk.
     *
     * @param leader leads when the replacement begins
     */
    void run(List<NodeProcess> order, NodeProcess spare, NodeProcess leader) {
      MembershipDriver members = new MembershipDriver(cluster, admin);
      NodeProcess first = order.get(0);
      // Right after a release, this build has no level of its own yet.
      boolean hasNewLevel = awaitFirstLevel() < LEVEL;
      upgrade(first);
      upgrade(order.get(1));
      release.installOn(first);
      load.restart(first);

      makeLeader(leader);
      members.replace(order.get(2), spare);
      members.awaitVotes();
      load.awaitService();
      if (hasNewLevel) {
        assertThatExceptionOfType(QuorumkeepException.class)
            .as("the only member with the release is the one that was rolled back")
            .isThrownBy(this::raise)
            .extracting(QuorumkeepException::reason)
            .isEqualTo("FEATURE_LEVEL_NOT_SUPPORTED");
      }

      // In the log, it meets its announcement of the new level before that of the rollback.
      OlderBuild.uninstallFrom(first);
      members.loseDisk(first);
      awaitSupport();
      if (hasNewLevel) {
        raise();
        load.awaitService();
        assertReleaseRefusesToStart(order.get(1));
      }
      load.awaitService();
      assertThat(status().getFeatureLevel()).isEqualTo(LEVEL);
    }

    private int awaitFirstLevel() {
      return await()
          .atMost(ChaosInvariants.TIMEOUT)
          .until(() -> status().getFeatureLevel(), level -> level > 0);
    }

    private void upgrade(NodeProcess node) {
      OlderBuild.uninstallFrom(node);
      load.restart(node);
    }

    /** A transfer fails if the successor is slow, which a node is after its start. */
    private void makeLeader(NodeProcess node) {
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .ignoreExceptionsInstanceOf(QuorumkeepException.class)
          .until(() -> {
            if (!cluster.leader().equals(node)) {
              admin.transferLeadership(
                  TransferLeadershipRequest.newBuilder().setNode(node.name()).build());
            }
            return cluster.leader().equals(node);
          });
    }

    /** All three members vote, and support the level of this build. */
    private void awaitSupport() {
      await()
          .atMost(ChaosInvariants.TIMEOUT)
          .untilAsserted(() ->
              assertThat(status().getMembersList())
                  .hasSize(3)
                  .allMatch(Member::getVoter)
                  .allMatch(member -> member.getSupportedFeatureLevel() == LEVEL));
    }

    private void raise() {
      admin.raiseFeatureLevel(RaiseFeatureLevelRequest.newBuilder().setLevel(LEVEL).build());
    }

    private void assertReleaseRefusesToStart(NodeProcess node) {
      node.stop();
      release.installOn(node);
      node.start();
      assertThat(node.awaitExit(ChaosInvariants.TIMEOUT)).isNotZero();
      assertThat(node.lastOutput()).contains("level " + LEVEL);
      upgrade(node);
    }

    private GetClusterStatusResponse status() {
      return admin.getClusterStatus(GetClusterStatusRequest.getDefaultInstance());
    }
  }
}
