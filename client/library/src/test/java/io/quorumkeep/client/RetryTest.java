// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static io.quorumkeep.client.fake.FakeCluster.SHORT_DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.BatchRetrieveKeysResponse;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What happens when nodes do not answer, over real connections to three of them. */
@Timeout(240)
class RetryTest {
  private static final String CARD = "namespaces/pay/keys/card";

  @TempDir Path directory;

  private FakeCluster cluster;
  private QuorumkeepClient client;

  @BeforeEach
  void startThreeNodes() {
    cluster = FakeCluster.start(directory, 3);
    cluster.onAll("RetrieveKey", request -> Optional.of(FakeResponses.released(request)));
    client = cluster.client().build();
    cluster.connectToAll(client);
  }

  @AfterEach
  void stopThem() {
    client.close();
    cluster.close();
  }

  @Test
  void givenNodesWithoutLeader_whenRetrieved_thenEachIsAskedInTurnWithTheSameRequestId() {
    cluster.onAll("RetrieveKey", failing(2, FakeErrors.noLeader()));

    try (RetrievedKey key = client.retrieve(CARD)) {
      assertThat(key.name()).isEqualTo(CARD + "/versions/3");
    }

    assertThat(requestIds()).hasSize(3).containsOnly(requestIds().get(0));
    assertThat(UUID.fromString(requestIds().get(0)).version()).isEqualTo(7);
    assertThat(cluster.nodes())
        .allSatisfy(node -> assertThat(node.requests(RetrieveKeyRequest.class)).hasSize(1));
  }

  @Test
  void givenTwoCalls_whenRetrieved_thenTheirRequestIdsDiffer() {
    client.retrieve(CARD).close();
    client.retrieve(CARD).close();

    assertThat(requestIds()).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  @Tag("slow")
  void givenOneNodeThatHangs_whenRetrieved_thenAnotherAnswersWithinTheDeadline() {
    cluster.node(0).hang("RetrieveKey");

    for (int i = 0; i < 3; i++) {
      client.withDeadline(SHORT_DEADLINE).retrieve(CARD).close();
    }

    assertThat(cluster.node(0).requests(RetrieveKeyRequest.class)).isNotEmpty();
  }

  @Test
  @Tag("slow")
  void givenAllNodesHang_whenRetrieved_thenItFailsAtTheDeadlineWithUnknownOutcome() {
    cluster.onAll("RetrieveKey", request -> Optional.empty());

    long start = System.nanoTime();

    var failure =
        catchThrowableOfType(
            QuorumkeepException.DeadlineExceeded.class,
            () -> client.withDeadline(SHORT_DEADLINE).retrieve(CARD));

    assertThat(Duration.ofNanos(System.nanoTime() - start))
        .isBetween(SHORT_DEADLINE.minusMillis(20), SHORT_DEADLINE.multipliedBy(2));
    assertThat(failure.outcomeUnknown()).isTrue();
    assertThat(requestIds()).hasSize(2).containsOnly(failure.requestId());
  }

  @Test
  @Tag("slow")
  void givenNoLeaderForever_whenRetrieved_thenItFailsWithinTheDeadlineAndSaysWhy() {
    cluster.onAll("RetrieveKey", failing(Integer.MAX_VALUE, FakeErrors.noLeader()));

    long start = System.nanoTime();

    var failure =
        catchThrowableOfType(
            QuorumkeepException.class, () -> client.withDeadline(SHORT_DEADLINE).retrieve(CARD));

    assertThat(Duration.ofNanos(System.nanoTime() - start))
        .isLessThan(SHORT_DEADLINE.multipliedBy(2));
    assertThat(failure).hasMessageContaining("there is no leader");
    // The deadline may come while the last attempt is in progress, and then nobody knows.
    boolean lastUnderWay = failure instanceof QuorumkeepException.DeadlineExceeded;
    assertThat(failure.reason()).isEqualTo(lastUnderWay ? "DEADLINE_EXCEEDED" : "NO_LEADER");
    assertThat(failure.outcomeUnknown()).isEqualTo(lastUnderWay);
    // That attempt may not have reached its node yet.
    int arrived = requestIds().size();
    assertThat(failure.failure().attempts())
        .isBetween(arrived, lastUnderWay ? arrived + 1 : arrived)
        .isGreaterThan(2);
  }

  @Test
  void givenLimitOfAttempts_whenNoNodeAnswers_thenItIsKept() {
    cluster.onAll("RetrieveKey", failing(Integer.MAX_VALUE, FakeErrors.noLeader()));
    try (QuorumkeepClient hasty = cluster.client().maxAttempts(3).build()) {

      var failure =
          catchThrowableOfType(QuorumkeepException.Unavailable.class, () -> hasty.retrieve(CARD));

      assertThat(failure.failure().attempts()).isEqualTo(3);
      assertThat(requestIds()).hasSize(3);
    }
  }

  @Test
  void givenDeniedCaller_whenRetrieved_thenItIsNotRetried() {
    var denial = FakeErrors.of(Code.PERMISSION_DENIED, "NO_GRANT", "not granted");
    cluster.onAll("RetrieveKey", failing(Integer.MAX_VALUE, denial));

    var failure =
        catchThrowableOfType(
            QuorumkeepException.PermissionDenied.class, () -> client.retrieve(CARD));

    assertThat(requestIds()).containsExactly(failure.requestId());
    assertThat(failure.reason()).isEqualTo("NO_GRANT");
    assertThat(failure.metadata()).containsEntry("resource", CARD);
    assertThat(failure.retryable()).isFalse();
    assertThat(failure).hasMessageContaining("not granted").hasMessageContaining("NO_GRANT");
    assertThat(failure.getStackTrace())
        .anySatisfy(frame -> assertThat(frame.getClassName()).isEqualTo(RetryTest.class.getName()));
  }

  @Test
  void givenConflict_whenTheNodeDoesNotAdviseIt_thenItIsNotRetried() {
    cluster.onAll(
        "RetrieveKey", failing(1, FakeErrors.of(Code.ABORTED, "ETAG_MISMATCH", "changed")));

    assertThatThrownBy(() -> client.retrieve(CARD))
        .isInstanceOf(QuorumkeepException.Conflict.class);

    assertThat(requestIds()).hasSize(1);
  }

  @Test
  void givenConflict_whenTheNodeAdvisesIt_thenItIsRetried() {
    cluster.onAll(
        "RetrieveKey",
        failing(1, FakeErrors.retryable(Code.ABORTED, "BUSY", Duration.ofMillis(1))));

    client.retrieve(CARD).close();

    assertThat(requestIds()).hasSize(2).containsOnly(requestIds().get(0));
  }

  @Test
  void givenNodeWithUnreadableCopy_whenRetrieved_thenAnotherIsAsked() {
    cluster.onAll(
        "RetrieveKey", failing(1, FakeErrors.of(Code.INTERNAL, "MATERIAL_UNREADABLE", "no")));

    client.retrieve(CARD).close();

    assertThat(requestIds()).hasSize(2).containsOnly(requestIds().get(0));
    assertThat(cluster.nodes())
        .filteredOn(node -> !node.requests(RetrieveKeyRequest.class).isEmpty())
        .hasSize(2);
  }

  @Test
  void givenNodeThatFailed_whenRetrieved_thenAnotherIsAsked() {
    cluster.onAll("RetrieveKey", failing(1, FakeErrors.of(Code.INTERNAL, "INTERNAL", "bug")));

    client.retrieve(CARD).close();

    assertThat(requestIds()).hasSize(2).containsOnly(requestIds().get(0));
    assertThat(cluster.nodes())
        .filteredOn(node -> !node.requests(RetrieveKeyRequest.class).isEmpty())
        .hasSize(2);
  }

  @Test
  void givenConnectionThatBreaksInAnUnknownWay_whenRetrieved_thenItIsRetried() {
    cluster.onAll("RetrieveKey", failing(1, Status.UNKNOWN.asRuntimeException()));

    client.retrieve(CARD).close();

    assertThat(requestIds()).hasSize(2).containsOnly(requestIds().get(0));
  }

  @Test
  @Tag("slow")
  void givenAllNodesFail_whenRetrieved_thenTheCallerHearsOfIt() {
    var bug = FakeErrors.of(Code.INTERNAL, "INTERNAL", "bug");
    cluster.onAll("RetrieveKey", failing(Integer.MAX_VALUE, bug));
    // The attempts end first. A deadline could come while one of them is in progress.
    try (QuorumkeepClient few = cluster.client().maxAttempts(6).build()) {

      assertThatThrownBy(() -> few.retrieve(CARD))
          .isInstanceOf(QuorumkeepException.ServerFailure.class);
    }
  }

  @Test
  @Tag("slow")
  void givenAllNodesFail_whenTheCallerHasMuchTime_thenItIsNotSpentOnThem() {
    var bug = FakeErrors.of(Code.INTERNAL, "INTERNAL", "bug");
    cluster.onAll("RetrieveKey", failing(Integer.MAX_VALUE, bug));
    try (QuorumkeepClient patient = cluster.client().maxAttempts(1_000).build()) {

      var failure =
          catchThrowableOfType(
              QuorumkeepException.ServerFailure.class, () -> patient.retrieve(CARD));

      assertThat(failure.failure().attempts()).isEqualTo(16);
    }
  }

  @Test
  void givenNodeThatAsksToWait_whenRetried_thenItWaits() {
    var busy = FakeErrors.retryable(Code.RESOURCE_EXHAUSTED, "OVERLOADED", Duration.ofMillis(600));
    cluster.onAll("RetrieveKey", failing(1, busy));
    long start = System.nanoTime();

    client.retrieve(CARD).close();

    assertThat(Duration.ofNanos(System.nanoTime() - start))
        .isGreaterThanOrEqualTo(Duration.ofMillis(600));
  }

  @Test
  void givenLostAnswer_whenTheNextNodeRefuses_thenNothingIsInDoubt() throws InterruptedException {
    CountDownLatch arrived = new CountDownLatch(1);
    AtomicInteger asked = new AtomicInteger();
    cluster.onAll(
        "RetrieveKey",
        request -> {
          if (asked.getAndIncrement() == 0) {
            arrived.countDown();
            return Optional.empty();
          }
          throw FakeErrors.of(Code.FAILED_PRECONDITION, "KEY_STATE_FORBIDS", "suspended");
        });

    CompletableFuture<RetrievedKey> future = client.retrieveAsync(CARD);
    assertThat(arrived.await(FakeCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    nodeThatWasAsked().close();

    assertThat(future)
        .failsWithin(FakeCluster.PATIENCE)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            QuorumkeepException.FailedPrecondition.class,
            failure -> assertThat(failure.outcomeUnknown()).isFalse());
  }

  @Test
  @Tag("slow")
  void givenLostAnswer_whenNoLeaderFollows_thenTheOutcomeStaysUnknown()
      throws InterruptedException {
    client.close();
    client = cluster.client().maxAttempts(4).build();
    cluster.nodes().forEach(FakeNode::forgetRequests);
    cluster.connectToAll(client);
    CountDownLatch arrived = new CountDownLatch(1);
    AtomicInteger asked = new AtomicInteger();
    cluster.onAll(
        "RetrieveKey",
        request -> {
          if (asked.getAndIncrement() == 0) {
            arrived.countDown();
            return Optional.empty();
          }
          throw FakeErrors.noLeader();
        });

    CompletableFuture<RetrievedKey> future = client.retrieveAsync(CARD);
    assertThat(arrived.await(FakeCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    nodeThatWasAsked().close();

    assertThat(future)
        .failsWithin(FakeCluster.PATIENCE)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            QuorumkeepException.class, failure -> assertThat(failure.outcomeUnknown()).isTrue());
  }

  @Test
  void givenNodeKilledWithRequestsOnIt_whenRetrieved_thenNoCallerNotices()
      throws InterruptedException {
    CountDownLatch arrived = new CountDownLatch(1);
    cluster
        .node(1)
        .on(
            "RetrieveKey",
            request -> {
              arrived.countDown();
              return Optional.empty();
            });
    List<CompletableFuture<RetrievedKey>> futures = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      futures.add(client.retrieveAsync(CARD));
    }
    assertThat(arrived.await(FakeCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();

    cluster.node(1).close();

    assertThat(futures)
        .allSatisfy(future -> assertThat(future).succeedsWithin(FakeCluster.PATIENCE));
  }

  @Test
  @Tag("slow")
  void givenNodeRestarted_whenTheOthersAreGone_thenItIsFoundAgainWithinTheDeadline() {
    cluster.nodes().forEach(FakeNode::close);
    QuorumkeepClient brief = client.withDeadline(SHORT_DEADLINE.multipliedBy(3).dividedBy(4));
    assertThatThrownBy(() -> brief.retrieve(CARD))
        .isInstanceOf(QuorumkeepException.Unavailable.class);

    cluster.restart(0).on("RetrieveKey", request -> Optional.of(FakeResponses.released(request)));

    client.withDeadline(SHORT_DEADLINE).retrieve(CARD).close();
    assertThat(cluster.node(0).requests(RetrieveKeyRequest.class)).hasSize(1);
  }

  @Test
  @Tag("slow")
  void givenNoNodeRuns_whenRetrieved_thenItSaysWhereItLookedAndThatNothingHappened() {
    cluster.nodes().forEach(FakeNode::close);

    try (QuorumkeepClient late = cluster.client().retrieveDeadline(SHORT_DEADLINE).build()) {

      var failure =
          catchThrowableOfType(QuorumkeepException.Unavailable.class, () -> late.retrieve(CARD));

      assertThat(failure.failure().description())
          .isEqualTo(
              "Connection refused; no connection to: "
                  + cluster.addresses().replace(",", ", ")
                  + "; check that the nodes are running and that these are their client"
                  + " addresses");
      assertThat(failure.outcomeUnknown()).isFalse();
    }
  }

  @Test
  @Tag("slow")
  void givenOneNodeOfThreeThatSaysNothing_whenRetrieved_thenItNamesAllAndWhatToCheck() {
    cluster.node(0).hang("RetrieveKey");
    cluster.node(1).close();
    cluster.node(2).close();

    // A client of its own: it never had a connection to those that are gone.
    try (QuorumkeepClient late = cluster.client().retrieveDeadline(SHORT_DEADLINE).build()) {
      var failure =
          catchThrowableOfType(
              QuorumkeepException.DeadlineExceeded.class, () -> late.retrieve(CARD));

      assertThat(failure.failure().description())
          .startsWith("no node responded within " + SHORT_DEADLINE.toMillis() + " ms")
          .contains("tried: " + cluster.node(0).address())
          .endsWith(
              "; no connection to: "
                  + cluster.node(1).address()
                  + ", "
                  + cluster.node(2).address()
                  + "; check that a majority of the nodes is running");
      assertThat(failure.outcomeUnknown()).isTrue();
    }
  }

  @Test
  void givenWaitingCaller_whenInterrupted_thenItIsCancelledAndStaysInterrupted() {
    cluster.onAll("RetrieveKey", request -> Optional.empty());
    Thread.currentThread().interrupt();

    var failure =
        catchThrowableOfType(QuorumkeepException.Cancelled.class, () -> client.retrieve(CARD));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure.code()).isEqualTo(ErrorCode.CANCELLED);
  }

  @Test
  void givenCancelledFuture_whenItsCallIsUnderWay_thenTheNodeIsTold() throws InterruptedException {
    CountDownLatch arrived = new CountDownLatch(1);
    cluster.onAll(
        "RetrieveKey",
        request -> {
          arrived.countDown();
          return Optional.empty();
        });
    CompletableFuture<RetrievedKey> future = client.retrieveAsync(CARD);
    assertThat(arrived.await(FakeCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();

    future.cancel(true);

    assertThat(nodeThatWasAsked().awaitCancellation()).isTrue();
    assertThat(requestIds()).hasSize(1);
  }

  @Test
  void givenClosedClient_whenCallsWaitForTheirNextAttempt_thenTheyFail() {
    cluster.onAll("RetrieveKey", failing(Integer.MAX_VALUE, FakeErrors.noLeader()));
    CompletableFuture<RetrievedKey> future = client.retrieveAsync(CARD);

    client.close();

    assertThat(future).failsWithin(FakeCluster.PATIENCE);
  }

  @Test
  void givenBatch_whenSomeItemsFindNoLeader_thenOnlyThoseAreAskedForAgain() {
    AtomicInteger asked = new AtomicInteger();
    cluster.onAll("BatchRetrieveKeys", request -> Optional.of(batchAnswer(request, asked)));

    List<RetrievalResult> results =
        client.retrieveAll(List.of(CARD, "namespaces/pay/keys/late", "namespaces/pay/keys/no"));

    assertThat(results.get(0)).isInstanceOf(RetrievalResult.Released.class);
    try (RetrievedKey late = results.get(1).orElseThrow()) {
      assertThat(late.name()).isEqualTo("namespaces/pay/keys/late/versions/3");
    }
    assertThat(results.get(2))
        .isInstanceOfSatisfying(
            RetrievalResult.Refused.class,
            refused ->
                assertThat(refused.failure()).isInstanceOf(QuorumkeepException.NotFound.class));
    List<BatchRetrieveKeysRequest> batches = cluster.requests(BatchRetrieveKeysRequest.class);
    assertThat(batches).extracting(BatchRetrieveKeysRequest::getRequestsCount).contains(3, 1);
    assertThat(
            batches.stream()
                .flatMap(batch -> batch.getRequestsList().stream())
                .filter(request -> request.getName().endsWith("late"))
                .map(RetrieveKeyRequest::getRequestId)
                .distinct())
        .hasSize(1);
  }

  private static BatchRetrieveKeysResponse batchAnswer(Message message, AtomicInteger asked) {
    boolean first = asked.getAndIncrement() == 0;
    return FakeResponses.batch(
        message,
        request -> {
          if (request.getName().endsWith("no")) {
            throw FakeErrors.of(Code.NOT_FOUND, "KEY_NOT_FOUND", "no such key");
          }
          if (request.getName().endsWith("late") && first) {
            throw FakeErrors.noLeader();
          }
          return FakeResponses.released(request);
        });
  }

  private static Function<Message, Optional<Message>> failing(
      int times, StatusRuntimeException refusal) {
    AtomicInteger asked = new AtomicInteger();
    return request -> {
      if (asked.getAndIncrement() < times) {
        throw refusal;
      }
      return Optional.of(FakeResponses.released(request));
    };
  }

  private FakeNode nodeThatWasAsked() {
    return cluster.nodes().stream()
        .filter(node -> !node.requests(RetrieveKeyRequest.class).isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private List<String> requestIds() {
    return cluster.requests(RetrieveKeyRequest.class).stream()
        .map(RetrieveKeyRequest::getRequestId)
        .toList();
  }
}
