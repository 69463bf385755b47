// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of three nodes get the calls, when one is bad or the members change. */
@Timeout(240)
class FailoverTest {
  private static final String CARD = "namespaces/pay/keys/card";

  private FakeCluster cluster;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = FakeCluster.start(directory, 3);
    cluster.onAll("RetrieveKey", request -> Optional.of(FakeResponses.released(request)));
    cluster.onAll(
        "BatchRetrieveKeys",
        request -> Optional.of(FakeResponses.batch(request, FakeResponses::released)));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  @Tag("slow")
  void givenFrozenNode_whenTheOnlyCallerHasALongDeadline_thenItDoesNotWaitForHalfOfIt() {
    try (QuorumkeepClient client = cluster.client().build()) {
      cluster.connectToAll(client);
      cluster.node(0).hang("RetrieveKey").hang("GetNodeStatus");

      for (int i = 0; i < 6; i++) {
        assertThat(client.retrieveAsync(CARD)).succeedsWithin(FakeCluster.PATIENCE);
      }

      assertThat(cluster.node(0).requests(RetrieveKeyRequest.class)).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void givenOneNodeThatHangs_whenCallsOverlap_thenNoneFails(boolean coalesces) {
    try (QuorumkeepClient client = cluster.client().coalesceCalls(coalesces).build()) {
      cluster.connectToAll(client);
      cluster.node(0).hang("RetrieveKey").hang("BatchRetrieveKeys");
      QuorumkeepClient brief = client.withDeadline(FakeCluster.SHORT_DEADLINE.multipliedBy(2));

      assertThat(
              Stream.generate(() -> brief.retrieveAsync(CARD)).limit(coalesces ? 800 : 60).toList())
          .allSatisfy(call -> assertThat(call).succeedsWithin(FakeCluster.PATIENCE));
    }
  }

  @Test
  @Tag("slow")
  void
      givenNodeThatWaitsForAnElection_whenTheHedgeMeetsTheFrozenLeader_thenTheFirstAttemptCounts() {
    AtomicInteger asked = new AtomicInteger();
    cluster.onAll(
        "RetrieveKey",
        request -> {
          if (asked.incrementAndGet() > 1) {
            return Optional.empty();
          }
          await().atMost(FakeCluster.PATIENCE).until(() -> asked.get() > 1);
          return Optional.of(FakeResponses.released(request));
        });
    try (QuorumkeepClient client = cluster.client().build()) {
      cluster.connectToAll(client);

      client.withDeadline(FakeCluster.SHORT_DEADLINE).retrieve(CARD).close();

      assertThat(asked).hasValue(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void givenSealedNodeThatAsksToWait_whenOthersAreLeft_thenTheyAreTriedAtOnce(boolean inBatch) {
    var sealed = FakeErrors.retryable(Code.UNAVAILABLE, "SEALED", Duration.ofHours(1));
    cluster
        .node(0)
        .refuse("RetrieveKey", sealed)
        .on(
            "BatchRetrieveKeys",
            request ->
                Optional.of(
                    FakeResponses.batch(
                        request,
                        item -> {
                          throw sealed;
                        })));
    try (QuorumkeepClient client = cluster.client().build()) {
      cluster.connectToAll(client);
      cluster.node(0).forgetRequests();

      for (int i = 0; i < 3; i++) {
        (inBatch ? client.retrieveAll(List.of(CARD)).get(0).orElseThrow() : client.retrieve(CARD))
            .close();
      }

      assertThat(cluster.node(0).requests(Message.class)).isNotEmpty();
    }
  }

  @Test
  @Tag("slow")
  void givenLongElection_whenTheDeadlineAllows_thenTheCallOutlastsTheDefaultAttempts() {
    AtomicInteger asked = new AtomicInteger();
    cluster.onAll(
        "RetrieveKey",
        request -> {
          if (asked.incrementAndGet() <= 16) {
            throw FakeErrors.noLeader();
          }
          return Optional.of(FakeResponses.released(request));
        });
    try (QuorumkeepClient client = cluster.client().build()) {
      assertThat(client.retrieveAsync(CARD)).succeedsWithin(FakeCluster.PATIENCE);
    }
  }

  @Test
  @Tag("slow")
  void givenOneAddress_whenMembersComeAndGo_thenTheCallsFollowThem() {
    advertise(0, 1, 2);
    try (QuorumkeepClient client = discoveringClient()) {
      awaitCallsAt(client, 0, 1, 2);

      cluster.node(0).close();
      advertise(0, 2);

      awaitCallsAt(client, 2);
    }
  }

  @Test
  void givenOneAddress_whenItsNodeIsAskedAboutItself_thenNoOtherResponds() {
    advertise(0, 1, 2);
    Function<QuorumkeepClient, String> responder =
        client -> client.admin().getNodeStatus(GetNodeStatusRequest.getDefaultInstance()).getNode();
    try (QuorumkeepClient client = discoveringClient()) {
      awaitCallsAt(client, 0, 1, 2);
      assertThat(Collections.nCopies(6, client))
          .map(responder)
          .containsOnly(cluster.node(0).address());

      cluster.node(0).close();

      assertThatThrownBy(() -> responder.apply(client))
          .isInstanceOf(QuorumkeepException.Unavailable.class);
      assertThat(client.health()).isInstanceOf(ClusterHealth.Up.class);
    }
  }

  @Test
  void givenMemberThatCannotBeReached_whenItIsDiscovered_thenNoCallFails() {
    advertise(0, 1, 2);
    cluster.node(1).close();
    try (QuorumkeepClient client =
        cluster
            .client()
            .nodes(cluster.node(0).address())
            .discoverMembers(true)
            .maxAttempts(1)
            .build()) {
      awaitCallsAt(client, 0, 2);
    }
  }

  @Test
  @Tag("slow")
  void givenOneAddress_whenItsNodeFreezes_thenTheClientConnectsAgain() {
    advertise(0, 1, 2);
    try (QuorumkeepClient client = discoveringClient()) {
      awaitCallsAt(client, 0, 1, 2);

      cluster.node(0).hang("GetNodeStatus");

      await()
          .atMost(FakeCluster.PATIENCE)
          .until(() -> {
            client.retrieve(CARD).close();
            return cluster.node(0).connections() > 1;
          });
    }
  }

  /** The node stands for a load balancer, whose next connection leads to a healthy node. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void givenOnlyOneConnection_whenItsNodeIsFrozenOrSealed_thenTheRetryTakesANewOne(
      boolean isFrozen) {
    FakeNode balancer = cluster.node(0);
    try (QuorumkeepClient client =
        cluster.client().nodes(balancer.address()).maxAttempts(2).build()) {
      client.retrieve(CARD).close();
      balancer.on(
          "RetrieveKey",
          request -> {
            if (balancer.connections() > 1) {
              return Optional.of(FakeResponses.released(request));
            }
            if (isFrozen) {
              return Optional.empty();
            }
            throw FakeErrors.retryable(Code.UNAVAILABLE, "SEALED", Duration.ofMillis(1));
          });

      assertThat(
              client.withDeadline(FakeCluster.SHORT_DEADLINE.multipliedBy(2)).retrieveAsync(CARD))
          .succeedsWithin(FakeCluster.PATIENCE);
    }
  }

  @Test
  void givenOnlyOneConnection_whenEveryAttemptFails_thenItIsReplacedAtMostEveryFiveSeconds() {
    FakeNode balancer = cluster.node(0).refuse("RetrieveKey", FakeErrors.noLeader());
    long began = System.nanoTime();

    try (QuorumkeepClient client =
        cluster.client().nodes(balancer.address()).maxAttempts(5).build()) {
      assertThatThrownBy(() -> client.retrieve(CARD))
          .isInstanceOf(QuorumkeepException.Unavailable.class);
    }

    int seconds = (int) Duration.ofNanos(System.nanoTime() - began).toSeconds();
    assertThat(balancer.connections()).isLessThanOrEqualTo(2 + seconds / 5);
  }

  private QuorumkeepClient discoveringClient() {
    return cluster
        .client()
        .nodes(cluster.node(0).address())
        .discoverMembers(true)
        .maxAttempts(4)
        .build();
  }

  private void advertise(int... members) {
    var status = GetNodeStatusResponse.newBuilder().setClusterId("production");
    IntStream.of(members)
        .forEach(each -> status.addMembersBuilder().setClientAddress(cluster.node(each).address()));
    cluster
        .nodes()
        .forEach(node -> node.answer("GetNodeStatus", status.setNode(node.address()).build()));
  }

  private void awaitCallsAt(QuorumkeepClient client, Integer... nodes) {
    await()
        .atMost(FakeCluster.PATIENCE)
        .untilAsserted(() -> {
          cluster.nodes().forEach(FakeNode::forgetRequests);
          IntStream.range(0, 6).forEach(call -> client.retrieve(CARD).close());
          assertThat(
                  IntStream.range(0, 3)
                      .filter(
                          each -> !cluster.node(each).requests(RetrieveKeyRequest.class).isEmpty()))
              .containsExactly(nodes);
        });
  }
}
