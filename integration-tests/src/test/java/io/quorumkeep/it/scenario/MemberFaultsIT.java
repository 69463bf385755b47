// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static io.quorumkeep.it.scenario.ProxiedCluster.SERVICE;
import static io.quorumkeep.v1.Permission.PERMISSION_RETRIEVE_KEY;
import static io.quorumkeep.v1.RevocationReason.REVOCATION_REASON_KEY_COMPROMISE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.fault.FrozenNode;
import io.quorumkeep.it.fault.PeerNetwork.Flow;
import io.quorumkeep.it.fault.PeerNetwork.Partition;
import io.quorumkeep.it.fault.Tripwire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Faults at the worst moments of a membership change, with the default timeouts. After each, the
 * cluster must serve again by itself, with every acknowledged key.
 *
 * <p>Each test can run alone. They share a cluster, in the order that starts the fewest nodes.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class MemberFaultsIT {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(700);
  private static final int REPLACEMENTS = 4;
  private static final String REVOKED = "namespaces/pay/keys/revoked";
  private static final String LATER = "namespaces/pay/keys/later";
  private static final String RELEASED = "released";
  private static final Duration IMPATIENT = Duration.ofSeconds(2);

  /** Long enough for an empty node to catch up with a leader, and to fetch the secrets. */
  private static final Duration DEPOSED_LEADER_RUNS = Duration.ofSeconds(15);

  private static ProxiedCluster cluster;

  @BeforeAll
  static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    ClusterOptions options = FrozenNode.under(ClusterOptions.threeNodes());
    cluster = new ProxiedCluster(directory, options, REPLACEMENTS);
    cluster.start();
  }

  @AfterEach
  void servesWithEveryKey() {
    cluster.awaitService();
  }

  @AfterAll
  static void stop() throws IOException {
    try (ProxiedCluster ending = cluster) {
      ending.verify();
    }
  }

  @Test
  @Order(1)
  void givenFrozenLeaderAndAnEmptyDisk_whenTheLeaderWakes_thenNoRevokedKeyIsReleased()
      throws IOException {
    cluster.admin().createKey(CommonRequests.createKey(REVOKED));
    cluster.admin().createGrant(CommonRequests.allow(SERVICE, REVOKED, PERMISSION_RETRIEVE_KEY));
    NodeProcess deposed = cluster.leader();
    NodeProcess sound = cluster.other(deposed);
    NodeProcess emptied = cluster.other(deposed, sound);
    try (QuorumkeepClient admin = cluster.client(LocalCluster.ADMIN, sound);
        QuorumkeepClient ofDeposed = cluster.client(SERVICE, deposed);
        QuorumkeepClient ofEmptied = cluster.client(SERVICE, emptied)) {
      assertThat(retrieve(ofDeposed, ChaosInvariants.TIMEOUT)).isEqualTo(RELEASED);
      Duration lagBefore = clockLag(deposed);
      // Nothing about the new term may wait in its sockets.
      Partition suspended = cluster.network().block(flow -> flow.to().equals(deposed));
      FrozenNode frozen = FrozenNode.freeze(deposed);
      long frozenAt = System.nanoTime();
      QuorumkeepAdmin patient = admin.withDeadline(ChaosInvariants.TIMEOUT).admin();
      patient.revokeKey(CommonRequests.revokeKey(REVOKED, REVOCATION_REASON_KEY_COMPROMISE));
      patient.createKey(CommonRequests.createKey(LATER));
      emptied.kill();
      emptied.loseDisk();

      Partition cutOff = cluster.network().block(touching(sound));
      try (cutOff) {
        startAndAwaitPorts(emptied);
        suspended.closeAndDiscard();
        Duration frozenFor = Duration.ofNanos(System.nanoTime() - frozenAt);
        frozen.closeWithSlowClock();

        assertNeverReleased(List.of(ofDeposed, ofEmptied));
        FrozenNode.freeze(deposed).close();
        assertThat(clockLag(deposed).minus(lagBefore)).isGreaterThan(frozenFor.dividedBy(2));
      }

      cluster.awaitService();
      assertThat(List.of(ofDeposed, ofEmptied))
          .extracting(client -> retrieve(client, ChaosInvariants.TIMEOUT))
          .containsOnly("KEY_STATE_FORBIDS");
      ChaosInvariants.everyKeyIsThere(admin, List.of(LATER));
    }
  }

  @Test
  @Order(2)
  void givenPromotion_whenTheLeaderHearsNothingForAWhile_thenTheChangeEnds() {
    Tripwire promotion = holdAtPromotion(cluster.other(cluster.leader()));
    NodeProcess leader = cluster.leader();

    interrupt(promotion, flow -> flow.to().equals(leader), 3);
  }

  @Test
  @Order(3)
  void givenVoterThatMissedAReplacement_whenOnlyItAndTheNewVoterRun_thenTheyElectALeader() {
    NodeProcess survivor = cluster.leader();
    NodeProcess absent = cluster.other(survivor);
    absent.kill();
    cluster.replace(cluster.other(survivor));
    cluster.awaitService();

    survivor.kill();
    absent.start();
  }

  @Test
  @Order(4)
  void givenLostVoter_whenItsReplacementCrashesAtThePromotion_thenTheChangeEnds() {
    NodeProcess replacement = cluster.nextSpare();
    Tripwire promotion = holdAtPromotion(lostVoter());

    try (promotion) {
      replacement.kill();
    }
    replacement.start();
  }

  @Test
  @Order(5)
  void givenLostVoter_whenTheOtherFollowerMissesThePromotion_thenTheChangeEnds() {
    NodeProcess replacement = cluster.nextSpare();
    Tripwire promotion = holdAtPromotion(lostVoter());
    NodeProcess follower = cluster.other(cluster.leader(), replacement);

    interrupt(promotion, touching(follower), 3);
  }

  @Test
  @Order(6)
  void givenTwoVoters_whenTheLeaderDoesNotHearTheLeavingOne_thenTheOtherServesAlone() {
    cluster.remove(cluster.other(cluster.leader()));
    cluster.awaitService();
    NodeProcess leaving = cluster.other(cluster.leader());
    Tripwire removal =
        cluster.holdAt(entry -> entry.lacksVoter(leaving), () -> cluster.remove(leaving));

    interrupt(removal, flow -> flow.from().equals(leaving), 8);
  }

  private static Tripwire holdAtPromotion(NodeProcess replaced) {
    NodeProcess replacement = cluster.nextSpare();
    return cluster.holdAt(entry -> entry.hasVoter(replacement), () -> cluster.replace(replaced));
  }

  /** Lets the cluster go on without some flows, for so many election timeouts. */
  private static void interrupt(Tripwire moment, Predicate<Flow> flows, int timeouts) {
    try (Partition partition = cluster.network().block(flows)) {
      moment.close();
      await()
          .during(ELECTION_TIMEOUT.multipliedBy(timeouts))
          .atMost(ProxiedCluster.TIMEOUT)
          .until(partition::wasHit);
    }
  }

  /** The member that an earlier test has killed, or else a follower that is killed now. */
  private static NodeProcess lostVoter() {
    if (cluster.running().equals(cluster.members())) {
      cluster.other(cluster.leader()).kill();
    }
    return cluster.members().stream().filter(node -> !node.isAlive()).findFirst().orElseThrow();
  }

  private static Predicate<Flow> touching(NodeProcess node) {
    return flow -> flow.from().equals(node) || flow.to().equals(node);
  }

  private static void startAndAwaitPorts(NodeProcess node) throws IOException {
    int before = Files.readString(node.output()).length();
    node.start();
    await()
        .atMost(ProxiedCluster.TIMEOUT)
        .until(() -> Files.readString(node.output()).indexOf(" is running; ", before) >= 0);
  }

  /** This machine's monotonic clock minus the node's uptime. Only a freeze changes it. */
  private static Duration clockLag(NodeProcess node) {
    String metric = "process_uptime_seconds ";
    double uptime =
        String.valueOf(node.get("/metrics", ChaosInvariants.TIMEOUT))
            .lines()
            .filter(line -> line.startsWith(metric))
            .mapToDouble(line -> Double.parseDouble(line.substring(metric.length())))
            .findFirst()
            .orElseThrow();
    return Duration.ofNanos(System.nanoTime()).minusMillis(Math.round(uptime * 1000));
  }

  private static void assertNeverReleased(List<QuorumkeepClient> clients) {
    await()
        .during(DEPOSED_LEADER_RUNS)
        .atMost(ProxiedCluster.TIMEOUT)
        .failFast(
            "the revoked key was released",
            () -> clients.stream().anyMatch(each -> retrieve(each, IMPATIENT).equals(RELEASED)))
        .until(() -> true);
  }

  /** Asks for the key that gets revoked. Returns {@link #RELEASED}, or the reason of the error. */
  private static String retrieve(QuorumkeepClient client, Duration deadline) {
    try {
      client.withDeadline(deadline).retrieve(REVOKED).close();
      return RELEASED;
    } catch (QuorumkeepException e) {
      return e.reason();
    }
  }
}
