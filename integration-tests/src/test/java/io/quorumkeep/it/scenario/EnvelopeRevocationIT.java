// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static io.quorumkeep.it.chaos.ChaosInvariants.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.DelayProxy;
import io.quorumkeep.it.fault.PeerNetwork;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Fifty clients cache data keys of three nodes. The tests that damage the cluster come last. */
@Alone
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EnvelopeRevocationIT {
  private static final int CLIENTS = 50;
  private static final String APP = "app";
  private static final byte[] CARD = "4111 1111 1111 1111".getBytes(UTF_8);
  private static final byte[] ROW = "row 7".getBytes(UTF_8);
  private static final Duration POLL = Duration.ofMillis(10);

  private static final PeerNetwork network = new PeerNetwork();
  private static final List<QuorumkeepClient> clients = new ArrayList<>();
  private static LocalCluster cluster;
  private static QuorumkeepClient operator;
  private static QuorumkeepAdmin admin;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cluster = ReusedJvms.cluster(directory, ClusterOptions.threeNodes());
    for (NodeProcess node : cluster.nodes()) {
      network.attach(node);
    }
    cluster.addClient(APP);
    cluster.start();
    operator = cluster.client(LocalCluster.ADMIN, TIMEOUT);
    admin = operator.admin();
    Stream.generate(() -> cluster.client(APP, TIMEOUT)).limit(CLIENTS).forEach(clients::add);
  }

  @AfterAll
  static void stop() throws IOException {
    clients.forEach(QuorumkeepClient::close);
    operator.close();
    cluster.close();
    network.close();
  }

  @Test
  @Order(1)
  void givenTenThousandRowsOfFiftyWriters_whenReadAndReEncrypted_thenAHandfulOfCallsSuffice() {
    String key = newKey("rows");
    List<EncryptedData> rows =
        IntStream.range(0, 10_000)
            .mapToObj(i -> clients.get(i % CLIENTS).envelope(key).encrypt(CARD, ROW))
            .map(stored -> new EncryptedData(stored, ROW))
            .toList();
    admin.rotateKey(CommonRequests.rotateKey(key));

    List<byte[]> moved = operator.envelope(key).reEncryptAll(rows);

    assertThat(moved).extracting(Envelope::keyVersion).containsOnly(key + "/versions/2");
    Envelope reader = clients.get(0).envelope(key);
    moved.forEach(row -> assertThat(reader.decrypt(row, ROW)).isEqualTo(CARD));
    assertThat(ChaosInvariants.verifiedTrail(operator).values())
        .filteredOn(record -> record.getOperation().equals("DECRYPT"))
        .hasSizeBetween(2, 5);
    suspend(key);
  }

  @Test
  @Order(2)
  void givenCachedKeys_whenSuspendedOrRevokedOrNoLongerGranted_thenDroppedWithinASecond() {
    String suspended = newKey("suspended");
    assertDropped("suspension", hold(clients, suspended), () -> suspend(suspended));

    String revoked = newKey("revoked");
    RevocationReason reason = RevocationReason.REVOCATION_REASON_KEY_COMPROMISE;
    assertDropped(
        "revocation",
        hold(clients, revoked),
        () -> admin.revokeKey(CommonRequests.revokeKey(revoked, reason)));

    List<Envelope> narrowed = hold(clients, newKey("narrowed"));
    assertDropped(
        "revoked grant",
        narrowed,
        () ->
            admin.revokeGrant(RevokeGrantRequest.newBuilder().setName("grants/narrowed").build()));
    assertThatThrownBy(() -> narrowed.get(0).encrypt(CARD, ROW))
        .isInstanceOf(QuorumkeepException.PermissionDenied.class);
  }

  @Test
  @Order(3)
  void givenClientBehindAPartition_whenItsKeyIsSuspended_thenItStopsAtTheEndOfItsLease()
      throws IOException {
    Duration lease = Duration.ofSeconds(3);
    String key = newKey("partitioned");
    admin.setNamespacePolicy(
        SetNamespacePolicyRequest.newBuilder()
            .setName("namespaces/partitioned")
            .setPolicy(
                NamespacePolicy.newBuilder()
                    .setMaxLease(com.google.protobuf.Duration.newBuilder().setSeconds(3)))
            .build());
    String address = cluster.leader().clientAddress();
    int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    try (DelayProxy link = new DelayProxy(port, Duration.ZERO);
        QuorumkeepClient client = cluster.client(APP, "127.0.0.1:" + link.port())) {
      client.withDeadline(TIMEOUT).generateDataKey(key);
      long asked = System.nanoTime();
      client.envelope(key).encrypt(CARD, ROW);
      long granted = System.nanoTime();
      link.setRoundTrip(Duration.ofHours(1));
      suspend(key);

      // One call waits until the client knows that it is disconnected.
      long lastUse = lastUse(client.withDeadline(Duration.ofMillis(1_500)).envelope(key));

      System.out.println("partition: last use after " + (lastUse - asked) / 1_000_000 + " ms");
      assertThat(Duration.ofNanos(lastUse - granted)).isLessThan(lease);
      assertThat(Duration.ofNanos(lastUse - asked)).isGreaterThan(lease.minusSeconds(1));
      assertThat(client.envelope(key).cachedKeys()).isZero();
    }
  }

  @Test
  @Order(4)
  void givenClientsOfANodeThatIsCutOff_whenTheOthersSuspend_thenDroppedWithinASecond() {
    NodeProcess leader = cluster.leader();
    NodeProcess cut = follower(leader);
    String key = newKey("cut");
    try (QuorumkeepClient pinned = cluster.client(APP, cut.clientAddress());
        QuorumkeepClient direct = cluster.client(LocalCluster.ADMIN, leader.clientAddress())) {
      direct.withDeadline(TIMEOUT).admin().getKey(CommonRequests.getKey(key));
      List<Envelope> held =
          hold(
              Stream.concat(clients.stream(), Stream.of(pinned.withDeadline(TIMEOUT))).toList(),
              key);

      try (PeerNetwork.Partition partition =
          network.block(flow -> flow.from().equals(cut) || flow.to().equals(cut))) {
        assertDropped("node cut off", held, () -> direct.admin().suspendKey(suspension(key)));
        assertThat(partition.wasHit()).isTrue();
      }
    }
    cluster.awaitReady();
  }

  @Test
  @Order(5)
  void givenPausedNode_whenTheOthersSuspend_thenDroppedWithinASecond() {
    NodeProcess leader = cluster.leader();
    NodeProcess paused = follower(leader);
    String key = newKey("paused");
    try (QuorumkeepClient direct = cluster.client(LocalCluster.ADMIN, leader.clientAddress())) {
      direct.withDeadline(TIMEOUT).admin().getKey(CommonRequests.getKey(key));
      List<Envelope> held = hold(clients, key);
      paused.pause();
      assertDropped("node paused", held, () -> direct.admin().suspendKey(suspension(key)));
    } finally {
      paused.resume();
    }
    cluster.awaitReady();
  }

  @Test
  @Order(6)
  void givenKilledLeader_whenSuspendedDuringAndAfterTheElection_thenDroppedWithinASecond() {
    String during = newKey("during");
    String after = newKey("after");
    NodeProcess leader = cluster.leader();
    List<Envelope> held = hold(clients, during);

    leader.kill();

    assertDropped("during the election", held, () -> suspend(during));
    assertDropped("after the election", hold(clients, after), () -> suspend(after));
  }

  /** Creates a key in a namespace of its own, and a grant of the same name. */
  private static String newKey(String name) {
    String key = "namespaces/" + name + "/keys/card";
    admin.createKey(CommonRequests.createKey(key));
    admin.createGrant(
        CommonRequests.allow(
                APP, key, Permission.PERMISSION_GENERATE_DATA_KEY, Permission.PERMISSION_DECRYPT)
            .toBuilder()
            .setGrantId(name)
            .build());
    return key;
  }

  /** Returns when every client has one data key to encrypt and one to decrypt. */
  private static List<Envelope> hold(List<QuorumkeepClient> holders, String key) {
    List<Envelope> envelopes = holders.stream().map(client -> client.envelope(key)).toList();
    byte[] stored = envelopes.get(0).encrypt(CARD, ROW);
    await()
        .atMost(TIMEOUT)
        .pollInterval(POLL)
        .until(() -> {
          envelopes.forEach(each -> each.encrypt(each.decrypt(stored, ROW), ROW));
          return envelopes.stream().allMatch(each -> each.cachedKeys() == 2);
        });
    return envelopes;
  }

  private static void assertDropped(String what, List<Envelope> held, Runnable change) {
    change.run();
    long acknowledged = System.nanoTime();
    await()
        .atMost(TIMEOUT)
        .pollInterval(POLL)
        .until(() -> held.stream().allMatch(each -> each.cachedKeys() == 0));
    Duration lastDrop = Duration.ofNanos(System.nanoTime() - acknowledged);
    System.out.println(what + ": last drop after " + lastDrop.toMillis() + " ms");
    assertThat(lastDrop).as(what).isLessThan(Duration.ofSeconds(1));
  }

  /** Encrypts until that fails, and returns when the last success began. */
  private static long lastUse(Envelope envelope) {
    AtomicLong last = new AtomicLong();
    assertThatThrownBy(() ->
            await()
                .atMost(TIMEOUT)
                .pollInterval(POLL)
                .pollInSameThread()
                .until(() -> {
                  long start = System.nanoTime();
                  envelope.encrypt(CARD, ROW);
                  last.set(start);
                  return false;
                }))
        .isInstanceOf(QuorumkeepException.DeadlineExceeded.class);
    return last.get();
  }

  private static NodeProcess follower(NodeProcess leader) {
    return cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
  }

  private static void suspend(String key) {
    admin.suspendKey(suspension(key));
  }

  private static SuspendKeyRequest suspension(String key) {
    return SuspendKeyRequest.newBuilder().setName(key).build();
  }
}
