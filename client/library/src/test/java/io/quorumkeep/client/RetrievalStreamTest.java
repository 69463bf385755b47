// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static io.quorumkeep.client.fake.FakeCluster.SHORT_DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class RetrievalStreamTest {
  private static final String METHOD = "BatchRetrieveKeys";
  private static final String CARD = "namespaces/pay/keys/card";

  @TempDir Path directory;

  private FakeCluster cluster;
  private QuorumkeepClient client;

  @BeforeEach
  void startThreeNodes() {
    cluster = FakeCluster.start(directory, 3);
    cluster.onAll(METHOD, RetrievalStreamTest::releaseAll);
    client = cluster.client().build();
    cluster.connectToAll(client);
  }

  @AfterEach
  void stopThem() {
    client.close();
    cluster.close();
  }

  private static Optional<Message> releaseAll(Message batch) {
    return Optional.of(FakeResponses.batch(batch, FakeResponses::released));
  }

  @Test
  @Tag("slow")
  void givenMoreRequestsThanMayBeUnanswered_whenStreamed_thenEachGetsItsOwnAnswerInFewCalls() {
    int count = RetrievalStream.MAX_UNANSWERED * 3;
    try (RetrievalStream stream = client.openRetrievalStream()) {
      List<CompletableFuture<RetrievedKey>> futures = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        futures.add(stream.retrieve("namespaces/pay/keys/k" + i));
      }

      for (int i = 0; i < count; i++) {
        assertThat(futures.get(i).join().name())
            .isEqualTo("namespaces/pay/keys/k" + i + "/versions/3");
      }
    }
    assertThat(requestIds()).hasSize(count).doesNotHaveDuplicates();
    assertThat(cluster.requests(BatchRetrieveKeysRequest.class)).hasSizeLessThan(count / 4);
  }

  @Test
  void givenRefusedItem_whenStreamed_thenOnlyThatOneFails() {
    cluster.onAll(
        METHOD,
        batch ->
            Optional.of(
                FakeResponses.batch(
                    batch,
                    request -> {
                      if (request.getName().endsWith("bad")) {
                        throw FakeErrors.of(Code.NOT_FOUND, "KEY_NOT_FOUND", "no such key");
                      }
                      return FakeResponses.released(request);
                    })));
    try (RetrievalStream stream = client.openRetrievalStream()) {
      var bad = stream.retrieve("namespaces/pay/keys/bad");
      var good = stream.retrieve("namespaces/pay/keys/good");

      assertThat(bad)
          .failsWithin(FakeCluster.PATIENCE)
          .withThrowableThat()
          .havingCause()
          .isInstanceOfSatisfying(
              QuorumkeepException.NotFound.class,
              failure -> assertThat(requestIds()).contains(failure.requestId()));
      assertThat(good).succeedsWithin(FakeCluster.PATIENCE);
    }
  }

  @Test
  void givenNoLeaderForAWhile_whenStreamed_thenItIsAskedForAgainWithTheSameRequestId() {
    AtomicInteger asked = new AtomicInteger();
    cluster.onAll(
        METHOD,
        batch ->
            Optional.of(
                FakeResponses.batch(
                    batch,
                    request -> {
                      if (asked.getAndIncrement() < 2) {
                        throw FakeErrors.noLeader();
                      }
                      return FakeResponses.released(request);
                    })));
    try (RetrievalStream stream = client.openRetrievalStream()) {
      assertThat(stream.retrieve(CARD)).succeedsWithin(FakeCluster.PATIENCE);
    }
    assertThat(requestIds()).hasSize(3).containsOnly(requestIds().get(0));
  }

  @Test
  void givenNodeKilled_whenRequestsAreOnIt_thenAnotherNodeAnswersThem()
      throws InterruptedException {
    CountDownLatch arrived = new CountDownLatch(1);
    cluster
        .node(1)
        .on(
            METHOD,
            batch -> {
              arrived.countDown();
              return Optional.empty();
            });
    try (RetrievalStream stream = client.openRetrievalStream()) {
      List<CompletableFuture<RetrievedKey>> futures = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        futures.add(stream.retrieve("namespaces/pay/keys/k" + i));
      }
      assertThat(arrived.await(FakeCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();

      cluster.node(1).close();

      assertThat(futures)
          .allSatisfy(future -> assertThat(future).succeedsWithin(FakeCluster.PATIENCE));
    }
    assertThat(requestIds().stream().distinct()).hasSize(100);
  }

  @Test
  @Tag("slow")
  void givenNodeThatHangs_whenStreamed_thenAnotherNodeAnswersWithinTheDeadline() {
    FakeNode hung = cluster.node(2).hang(METHOD);

    try (RetrievalStream stream = client.withDeadline(SHORT_DEADLINE).openRetrievalStream()) {
      for (int i = 0; i < 3; i++) {
        assertThat(stream.retrieve(CARD)).succeedsWithin(FakeCluster.PATIENCE);
      }
    }
    assertThat(hung.requests(BatchRetrieveKeysRequest.class)).isNotEmpty();
  }

  @Test
  @Tag("slow")
  void givenNoAnswer_whenTheDeadlinePasses_thenTheRequestFailsAndItsOutcomeIsUnknown() {
    cluster.onAll(METHOD, batch -> Optional.empty());

    try (RetrievalStream stream = client.withDeadline(SHORT_DEADLINE).openRetrievalStream()) {

      assertThat(stream.retrieve(CARD))
          .failsWithin(FakeCluster.PATIENCE)
          .withThrowableThat()
          .havingCause()
          .isInstanceOfSatisfying(
              QuorumkeepException.DeadlineExceeded.class,
              failure -> assertThat(failure.outcomeUnknown()).isTrue());
    }
  }

  @Test
  void givenUnansweredAndWaitingRequests_whenClosed_thenAllFail() {
    cluster.onAll(METHOD, batch -> Optional.empty());
    RetrievalStream stream = client.openRetrievalStream();
    List<CompletableFuture<RetrievedKey>> futures = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      futures.add(stream.retrieve(CARD));
    }

    stream.close();
    futures.add(stream.retrieve(CARD));

    assertThat(futures)
        .allSatisfy(future ->
            assertThat(future)
                .failsWithin(FakeCluster.PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(QuorumkeepException.Cancelled.class));
  }

  @Test
  @Tag("slow")
  void givenOpenStream_whenTheClientCloses_thenEverythingFails() {
    cluster.onAll(METHOD, batch -> Optional.empty());
    RetrievalStream stream = client.openRetrievalStream();
    var before = stream.retrieve(CARD);

    client.close();

    assertThat(before).failsWithin(FakeCluster.PATIENCE);
    assertThat(stream.retrieve(CARD)).failsWithin(FakeCluster.PATIENCE);
  }

  private List<String> requestIds() {
    return cluster.requests(BatchRetrieveKeysRequest.class).stream()
        .flatMap(batch -> batch.getRequestsList().stream())
        .map(RetrieveKeyRequest::getRequestId)
        .toList();
  }
}
