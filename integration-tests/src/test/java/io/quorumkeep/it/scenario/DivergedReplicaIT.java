// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static io.quorumkeep.it.chaos.ChaosInvariants.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.RetrievalLoad;
import io.quorumkeep.it.fault.StoreRows;
import io.quorumkeep.it.kafka.SharedBroker;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.node.state.store.rocksdb.RocksKeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksTuning;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Undoes a suspension, a compromise and a grant's revocation in one node's store. The row digest is
 * recomputed, so that only the comparison with peers can tell.
 */
@Tag("kafka")
class DivergedReplicaIT {
  @RegisterExtension static final SharedBroker KAFKA = new SharedBroker();

  private static final String APP = "app";
  private static final String SUSPENDED = "namespaces/pay/keys/suspended";
  private static final String COMPROMISED = "namespaces/pay/keys/compromised";
  private static final String UNGRANTED = "namespaces/hr/keys/ungranted";
  private static final String USABLE = "namespaces/pay/keys/usable";
  private static final List<String> FORBIDDEN = List.of(SUSPENDED, COMPROMISED, UNGRANTED);
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir static Path directory;
  private static VerifiedTopic auditTopic;
  private static LocalCluster cluster;
  private static QuorumkeepClient admin;
  private static StoreRows oldRows;

  @BeforeAll
  static void start() {
    auditTopic = VerifiedTopic.create(KAFKA.broker(), KAFKA.newTopic());
    cluster = ReusedJvms.cluster(directory.resolve("cluster"), auditTopic.threeNodes());
    cluster.addClient(APP);
    admin = cluster.start().client(LocalCluster.ADMIN, TIMEOUT);
    admin.admin().createKey(CommonRequests.createKey(USABLE));
    FORBIDDEN.forEach(key -> admin.admin().createKey(CommonRequests.createKey(key)));
    FORBIDDEN.forEach(DivergedReplicaIT::grant);

    NodeProcess node = cluster.node("node-3");
    retrieveFrom(node);
    node.stop();
    oldRows = StoreRows.read(node, Table.KEYS, Table.VERSIONS, Table.GRANTS);
    node.start();

    admin.admin().suspendKey(SuspendKeyRequest.newBuilder().setName(SUSPENDED).build());
    admin
        .admin()
        .revokeKey(
            CommonRequests.revokeKey(
                COMPROMISED, RevocationReason.REVOCATION_REASON_KEY_COMPROMISE));
    admin.admin().revokeGrant(RevokeGrantRequest.newBuilder().setName("grants/ungranted").build());
    cluster.awaitReady();
    cluster.nodes().forEach(DivergedReplicaIT::retrieveFrom);
  }

  @AfterAll
  static void stop() {
    cluster.close();
    admin.close();
  }

  @Test
  void givenOldRowsOnAFollower_whenAskedForForbiddenKeys_thenItReleasesNoneAndHeals() {
    NodeProcess changed = cluster.node("node-3");
    List<NodeProcess> sound = List.of(cluster.node("node-1"), cluster.node("node-2"));
    leaveBehind(changed);
    sound.forEach(NodeProcess::pause);
    startWithOldRows(changed);

    try (QuorumkeepClient app = cluster.client(APP, changed.clientAddress());
        RetrievalLoad load = askForForbiddenKeys(app)) {
      sound.forEach(NodeProcess::resume);
      awaitHeal(changed);

      load.stop();
      assertThat(load.releases()).isEmpty();
    }
  }

  @Test
  void givenOldRowsOnTheLeader_whenOneFollowerIsDown_thenNothingLeavesUntilItsVerdict() {
    NodeProcess changed = cluster.node("node-1");
    NodeProcess follower = cluster.node("node-2");
    NodeProcess third = cluster.node("node-3");
    leaveBehind(follower);
    third.kill();
    changed.stop();
    startWithOldRows(changed);

    try (QuorumkeepClient app = cluster.client(APP, changed.clientAddress());
        RetrievalLoad load = askForForbiddenKeys(app)) {
      // Of these two, only the changed node has the whole log, so it is elected.
      follower.start();
      awaitReadiness(changed, "no majority says");
      awaitReadiness(follower, "no majority says");
      int wanted = load.refusals().size() + 2 * FORBIDDEN.size();
      await().atMost(TIMEOUT).until(() -> load.refusals().size() + load.released() >= wanted);
      assertThat(changed.data().resolve("fault")).doesNotExist();

      third.start();
      awaitHeal(changed);

      load.stop();
      assertThat(load.releases()).isEmpty();
    }
  }

  @AfterEach
  void assertThreeSoundNodesAndATrueTopic() {
    cluster.awaitReady();
    cluster.nodes().forEach(DivergedReplicaIT::retrieveFrom);
    ChaosInvariants.replicasAreEqual(cluster);
    assertThat(cluster.node("node-2").data().resolve("heal-history")).doesNotExist();

    long last = ChaosInvariants.verifiedTrail(admin).lastKey();
    ChainSummary topic = auditTopic.awaitRecord(last);
    NavigableMap<Long, AuditRecord> trail = ChaosInvariants.verifiedTrail(admin);
    AuditRecord end = Objects.requireNonNull(trail.get(topic.lastSequence()));
    assertThat(topic.records()).isEqualTo(topic.lastSequence());
    assertThat(topic.head()).isEqualTo(HexFormat.of().formatHex(end.getChainHead().toByteArray()));
    assertThat(trail.values())
        .filteredOn(record -> record.getPrincipal().equals(LocalCluster.principal(APP)))
        .noneMatch(record -> record.getDecision() == Decision.DECISION_ALLOWED);
  }

  private static void grant(String key) {
    admin
        .admin()
        .createGrant(
            CommonRequests.allow(APP, key, Permission.PERMISSION_RETRIEVE_KEY).toBuilder()
                .setGrantId(key.substring(key.lastIndexOf('/') + 1))
                .build());
  }

  /** Stops a node and commits without it, so that it cannot win the next election. */
  private static void leaveBehind(NodeProcess node) {
    node.stop();
    admin.retrieve(USABLE).close();
  }

  /** A node that finds no leader opens its client port before it has compared anything. */
  private static void startWithOldRows(NodeProcess node) {
    assertThat(oldRows.putBack(node)).isGreaterThanOrEqualTo(FORBIDDEN.size());
    try (KeyValueStore store =
        RocksKeyValueStore.open(node.data().resolve("store"), RocksTuning.DEFAULT)) {
      RowDigest.rewrite(store);
    }
    node.start();
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(node.readiness()).contains("no leader").doesNotContain("catching up"));
  }

  private static RetrievalLoad askForForbiddenKeys(QuorumkeepClient app) {
    return RetrievalLoad.trickle(
        Collections.nCopies(FORBIDDEN.size(), app.withDeadline(SECOND)),
        FORBIDDEN,
        Duration.ofMillis(50));
  }

  private static void awaitHeal(NodeProcess node) {
    await().atMost(TIMEOUT).until(() -> Files.exists(node.data().resolve("heal-history")));
    LocalCluster.awaitReady(node);
    await().atMost(TIMEOUT).until(() -> Files.notExists(node.data().resolve("raft/new-disk")));
    assertThat(node.output()).content().contains("this node has a different state at log index");
  }

  private static void awaitReadiness(NodeProcess node, String text) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(node.readiness()).contains(text));
  }

  private static void retrieveFrom(NodeProcess node) {
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, node.clientAddress())) {
      client.withDeadline(TIMEOUT).retrieve(USABLE).close();
    }
  }
}
