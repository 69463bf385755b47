// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static io.quorumkeep.it.chaos.ChaosInvariants.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.fault.FaultyDisk;
import io.quorumkeep.it.fault.FileDamage;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.keys.seal.UnsealKey;
import io.quorumkeep.node.server.setup.RootOfTrust;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.ErasurePhase;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.TransferLeadershipRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages the disks of one cluster in turn. Each case must end with three equal, serving nodes. The
 * nodes are sealed by shares, which nobody enters.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DamagedDiskIT {
  private static final String LOG = "raft/log/.*/current/log_inprogress_.*";
  private static final String VOTE = "raft/log/.*/current/raft-meta";
  private static final String TABLES = "store/db-.*\\.sst";
  private static final String MANIFEST = "store/db-.*/MANIFEST-.*";
  private static final List<String> KEYS = new ArrayList<>();

  @TempDir static Path directory;
  private static LocalCluster cluster;
  private static QuorumkeepClient client;

  /** Changes one file. */
  interface Damage {
    void apply(Path file) throws IOException;
  }

  @BeforeAll
  static void start() throws IOException {
    Path key = directory.resolve("unseal-key.pem");
    Files.writeString(
        key, UnsealKey.generate(2, 3, RootOfTrust.tools(new SystemEntropy()), share -> {}).text());
    ClusterOptions options =
        ClusterOptions.threeNodes().withEnvironment("QUORUMKEEP_STORE_MAX_HEALS_PER_DAY", "100");
    cluster = ReusedJvms.cluster(directory.resolve("cluster"), FaultyDisk.under(options));
    for (NodeProcess node : cluster.nodes()) {
      replace(node.config(), "passphraseFile: ../passphrase", "unsealKey: " + key);
    }
    client = cluster.start().client(LocalCluster.ADMIN, TIMEOUT);
    createKey(client);
  }

  @AfterAll
  static void stop() {
    cluster.close();
    client.close();
  }

  @AfterEach
  void assertThreeSoundNodes(TestInfo test) {
    cluster.nodes().forEach(node -> awaitReadiness(node, "readyz check passed"));
    createKey(client);
    for (NodeProcess node : cluster.nodes()) {
      await().atMost(TIMEOUT).until(() -> Files.notExists(node.data().resolve("raft/new-disk")));
      try (QuorumkeepClient one = cluster.client(LocalCluster.ADMIN, node.clientAddress())) {
        one.withDeadline(TIMEOUT).retrieve(KEYS.get(0)).close();
      }
    }
    ChaosInvariants.everyKeyIsThere(client, KEYS);
    ChaosInvariants.replicasAreEqual(cluster);
    System.err.println(Instant.now() + " three sound nodes after " + test.getDisplayName());
  }

  static Stream<Arguments> damageAtRest() {
    return Stream.of(
        row(
            "log tail flipped",
            LOG,
            file -> FileDamage.flip(file, FileDamage.usedLength(file) - 9, 0)),
        row("log cut", LOG, DamagedDiskIT::cut),
        row("log cut, and sealed by an unknown order", LOG, DamagedDiskIT::cutAndSeal),
        row("log middle flipped", LOG, DamagedDiskIT::flip),
        row("raft-meta emptied", VOTE, file -> FileDamage.truncate(file, 0)),
        row("term lowered", VOTE, file -> replace(file, "term=\\d+", "term=0")),
        row("SST cut", TABLES, DamagedDiskIT::cut),
        row("SST flipped", TABLES, DamagedDiskIT::flipFirstBlock),
        row("MANIFEST flipped", MANIFEST, DamagedDiskIT::flip),
        row("MANIFEST cut", MANIFEST, DamagedDiskIT::cut),
        row("epoch file cut", "epoch", file -> FileDamage.truncate(file, 100)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("damageAtRest")
  @Order(2)
  void givenDamagedFile_whenTheNodeStarts_thenItHeals(String name, String files, Damage damage)
      throws IOException {
    NodeProcess node = follower();
    int heals = heals().size();
    String identity = Files.readString(node.data().resolve("disk-name"));
    node.stop();
    damage(node, files, damage);

    node.start();

    awaitHeal(node, heals);
    assertThat(node.data().resolve("disk-name")).hasContent(identity);
  }

  @Test
  @Order(4)
  void givenFlippedSnapshotManifestAndEpochSlot_whenTheNodeStarts_thenItNeedsNoHeal()
      throws IOException {
    erase();
    NodeProcess node = follower();
    int heals = heals().size();
    node.stop();
    damage(node, "raft/log/.*/sm/.*/manifest|epoch", DamagedDiskIT::flipFirstBlock);

    node.start();

    LocalCluster.awaitReady(node);
    assertThat(heals()).hasSize(heals);
  }

  @Test
  @Order(8)
  void givenCorruptSnapshotOnARunningFollower_whenScrubbed_thenItHeals() throws IOException {
    erase();
    NodeProcess node = follower();
    int heals = heals().size();

    damage(node, "raft/log/.*/sm/.*\\.sst", DamagedDiskIT::flipFirstBlock);

    awaitHeal(node, heals);
  }

  @Test
  @Order(3)
  void givenLeaderWithCorruptTablesInNoSnapshot_whenItTakesOne_thenOnlyItHeals()
      throws IOException {
    NodeProcess node = follower();
    // A clean stop flushes new tables.
    node.stop();
    node.start();
    lead(node);
    int heals = heals().size();
    damage(
        node,
        TABLES,
        file -> {
          if (Files.getAttribute(file, "unix:nlink").equals(1)) {
            flipFirstBlock(file);
          }
        });

    erase();

    awaitHeal(node, heals);
  }

  @Test
  @Order(1)
  void givenLeaderWithCorruptTables_whenBackedUp_thenItHealsAndItsAuditFileContinues()
      throws IOException {
    erase();
    NodeProcess node = cluster.leader();
    Path audit = node.data().resolve("audit.ndjson");
    String before = Files.readString(audit);
    int heals = heals().size();
    damage(node, TABLES, DamagedDiskIT::flipFirstBlock);

    // Whether the backup succeeds depends on the node that serves it.
    CommandRun.ofClient(cluster, "backup", "create", "--to=" + directory.resolve("backup"));

    awaitHeal(node, heals);
    lead(node);
    String key = createKey(client);
    await().atMost(TIMEOUT).until(() -> auditFiles(node).contains(key));
    assertThat(auditFiles(node)).contains(before, "FENCE_REPLICA", "HEAL_REPLICA");
    assertThat(FileDamage.find(node.data(), ".*\\.damaged-.*")).isEmpty();
  }

  @ParameterizedTest(name = "EIO on {0}")
  @ValueSource(strings = {"raft/log", "raft/high-water-mark", "store"})
  @Order(5)
  void givenFailingFsync_whenTheNodeExits_thenARestartSuffices(String files) {
    NodeProcess node = files.equals("raft/log") ? cluster.leader() : follower();
    try (FaultyDisk disk = FaultyDisk.inject(node, FaultyDisk.Mode.FSYNC_FAILS, files)) {
      // An erasure writes all three.
      client.admin().finalizeDestruction(FinalizeDestructionRequest.getDefaultInstance());
      assertThat(node.awaitExit(TIMEOUT)).as(node.lastOutput()).isEqualTo(HaltPolicy.EXIT_STATUS);
      assertThat(disk.hits()).isPositive();
    }
    node.start();
    awaitErasure();
  }

  @ParameterizedTest(name = "hanging fsync, leader: {0}")
  @ValueSource(booleans = {true, false})
  @Order(7)
  void givenHangingFsync_whenTheOthersServe_thenTheNodeIsNotReady(boolean leader) {
    NodeProcess node = leader ? cluster.leader() : follower();
    try (FaultyDisk disk = FaultyDisk.inject(node, FaultyDisk.Mode.FSYNC_HANGS);
        QuorumkeepClient other = cluster.client(LocalCluster.ADMIN, other(node).clientAddress())) {
      createKey(other.withDeadline(TIMEOUT));
      awaitReadiness(node, "readyz check failed");
      assertThat(disk.hits()).isPositive();
    }
  }

  @Test
  @Order(6)
  void givenNoMajorityWithoutIt_whenANodeIsDamaged_thenItKeepsItsDataAndSaysWhy()
      throws IOException {
    NodeProcess node = follower();
    NodeProcess absent = cluster.leader();
    int heals = heals().size();
    node.stop();
    damage(
        node,
        "epoch",
        file -> {
          flipFirstBlock(file);
          FileDamage.flip(file, Files.size(file) - 1, 0);
        });
    byte[] epoch = Files.readAllBytes(node.data().resolve("epoch"));
    absent.stop();

    node.start();

    awaitReadiness(node, "may have the last copy");
    assertThat(node.get("/livez")).isEqualTo("ok\n");
    assertThat(node.get("/metrics")).contains("quorumkeep_replica_fenced 1");
    assertThat(CommandRun.ofClient(cluster, "cluster", "status").output())
        .contains(node.name() + " is fenced", "damaged in both slots");
    assertThat(node.data().resolve("epoch")).hasBinaryContent(epoch);
    absent.start();
    awaitHeal(node, heals);
  }

  private static Arguments row(String name, String files, Damage damage) {
    return Arguments.of(name, files, damage);
  }

  private static void damage(NodeProcess node, String regex, Damage damage) throws IOException {
    int damaged = 0;
    for (Path file : FileDamage.find(node.data(), regex)) {
      try {
        damage.apply(file);
        damaged++;
      } catch (NoSuchFileException e) {
        System.err.println(file + " was compacted or quarantined meanwhile");
      }
    }
    assertThat(damaged).as(regex).isPositive();
  }

  private static void flip(Path file) throws IOException {
    FileDamage.flip(file, FileDamage.usedLength(file) / 2, 0);
  }

  private static void flipFirstBlock(Path file) throws IOException {
    FileDamage.flip(file, 10, 0);
  }

  /** A diverged replica can give a seal a number that no seal has in the real history. */
  private static void cutAndSeal(Path log) throws IOException {
    cut(log);
    Files.writeString(log.resolveSibling("../../../../epoch.locked"), "999999999\n");
  }

  private static void cut(Path file) throws IOException {
    FileDamage.truncate(file, FileDamage.usedLength(file) / 2);
  }

  private static void replace(Path file, String regex, String text) throws IOException {
    Files.writeString(file, Files.readString(file).replaceAll(regex, text));
  }

  private static String auditFiles(NodeProcess node) throws IOException {
    StringBuilder all = new StringBuilder();
    for (Path file : FileDamage.find(node.data(), "audit\\.ndjson.*")) {
      all.append(Files.readString(file));
    }
    return all.toString();
  }

  private static NodeProcess follower() {
    return other(cluster.leader());
  }

  private static NodeProcess other(NodeProcess node) {
    return cluster.nodes().stream().filter(each -> each != node).findFirst().orElseThrow();
  }

  private static void lead(NodeProcess node) {
    LocalCluster.awaitReady(node);
    var request = TransferLeadershipRequest.newBuilder().setNode(node.name()).build();
    await()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(QuorumkeepException.class)
        .untilAsserted(() -> {
          client.admin().transferLeadership(request);
          assertThat(cluster.leader()).isSameAs(node);
        });
  }

  private static String createKey(QuorumkeepClient through) {
    String name = "namespaces/pay/keys/card-" + KEYS.size();
    through.admin().createKey(CommonRequests.createKey(name));
    KEYS.add(name);
    return name;
  }

  /** Makes every node take a snapshot. */
  private static void erase() {
    client.admin().finalizeDestruction(FinalizeDestructionRequest.getDefaultInstance());
    awaitErasure();
  }

  private static void awaitErasure() {
    await()
        .atMost(TIMEOUT)
        .until(
            () -> client.admin().getErasure(GetErasureRequest.getDefaultInstance()).getErasure(),
            erasure -> erasure.getPhase() == ErasurePhase.ERASURE_PHASE_IDLE);
    cluster.nodes().forEach(node -> assertThat(node.data().resolve("quarantine")).doesNotExist());
  }

  private static List<AuditRecord> heals() {
    return ChaosInvariants.verifiedTrail(client).values().stream()
        .filter(record -> record.getOperation().equals("HEAL_REPLICA"))
        .toList();
  }

  private static void awaitHeal(NodeProcess node, int before) {
    await()
        .atMost(TIMEOUT.multipliedBy(2))
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> assertThat(heals().size()).as(node::lastOutput).isGreaterThan(before));
    for (AuditRecord heal : heals().stream().skip(before).toList()) {
      List<String> details = heal.getDetailsList().stream().map(AuditDetail::getValue).toList();
      System.err.println("healed: " + details);
      assertThat(details).contains(node.name());
    }
  }

  private static void awaitReadiness(NodeProcess node, String text) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(node.readiness()).as(node::lastOutput).contains(text));
  }
}
