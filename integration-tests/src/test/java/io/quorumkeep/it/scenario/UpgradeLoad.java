// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.KeyCreationLoad;
import io.quorumkeep.it.chaos.RetrievalLoad;
import io.quorumkeep.v1.AuditRecord;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;

/** Callers that retrieve and create keys during an upgrade. None of their calls may fail. */
public final class UpgradeLoad implements AutoCloseable {
  private static final String NAMESPACE = "namespaces/upgrade";
  private static final String KEY = NAMESPACE + "/keys/card";

  /** Long, because nodes that start need the CPUs. */
  private static final Duration REST = Duration.ofMillis(200);

  private static final int RELEASES_IN_EACH_STEP = 10;

  private final QuorumkeepClient admin;
  private final RetrievalLoad retrieving;
  private final KeyCreationLoad creating;

  public UpgradeLoad(QuorumkeepClient admin) {
    this.admin = admin;
    admin.admin().createKey(CommonRequests.createKey(KEY));
    retrieving = RetrievalLoad.trickle(List.of(admin), List.of(KEY), REST);
    creating = KeyCreationLoad.start(admin, REST, NAMESPACE);
  }

  /** One step of a rolling restart. */
  public void restart(NodeProcess node) {
    node.stop();
    node.start();
    LocalCluster.awaitReady(node);
    awaitService();
  }

  void awaitService() {
    retrieving.awaitMore(RELEASES_IN_EACH_STEP);
  }

  /** Ends the load. */
  public void assertNothingIsLost(LocalCluster cluster) {
    close();
    List<RetrievalLoad.Release> releases = retrieving.releases();
    List<String> created = creating.acknowledged();
    System.err.println(
        releases.size() + " retrievals and " + created.size() + " new keys during the upgrade");
    assertThat(retrieving.refusals()).isEmpty();
    assertThat(creating.failures()).isEmpty();
    assertThat(created).isNotEmpty();
    ChaosInvariants.everyKeyIsThere(admin, created);
    assertThat(releases.stream().map(RetrievalLoad.Release::materialHash).distinct()).hasSize(1);
    NavigableMap<Long, AuditRecord> trail = ChaosInvariants.verifiedTrail(admin);
    ChaosInvariants.everyReleaseIsRecorded(releases, trail);
    // A heal would hide that the two builds applied an entry differently.
    assertThat(trail.values().stream().map(AuditRecord::getOperation).distinct())
        .doesNotContain("FENCE_REPLICA", "HEAL_REPLICA");
    ChaosInvariants.replicasAreEqual(cluster);
  }

  @Override
  public void close() {
    try (retrieving) {
      creating.stop();
    }
  }
}
