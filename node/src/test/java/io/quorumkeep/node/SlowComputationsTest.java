// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.CryptoDispatcher;
import io.quorumkeep.node.api.OperationDispatcher;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Signatures have their turn on threads of their own, where they may have to wait. */
@Timeout(240)
class SlowComputationsTest {
  private static final Duration TIMEOUT = Patience.LIMIT;

  private final SingleNode node = SingleNode.start();
  private final Origin admin = new Origin(SingleNode.ADMIN, "test");
  private final ConcurrentLinkedQueue<Runnable> waiting = new ConcurrentLinkedQueue<>();

  @BeforeEach
  void create() {
    CreateKeyRequest key =
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/pay")
            .setKeyId("receipts")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_ED25519)
            .build();
    var unused =
        node.api()
            .answer(new OperationDispatcher.Caller(admin, new RequestId(1, 1), TIMEOUT), key)
            .join();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private CompletableFuture<Message> sign(Executor slow, Duration timeout) {
    SignRequest request =
        SignRequest.newBuilder()
            .setName("namespaces/pay/keys/receipts")
            .setMessage(ByteString.copyFromUtf8("4111"))
            .build();
    return node.computations(slow)
        .answer(
            admin,
            List.of(new CryptoDispatcher.IdentifiedRequest(request, new RequestId(2, 2))),
            timeout)
        .thenCompose(answers -> answers.get(0));
  }

  private static void assertFailed(CompletableFuture<Message> answer, RequestFailure failure) {
    assertThatThrownBy(answer::join)
        .cause()
        .isInstanceOfSatisfying(
            RequestFailedException.class, e -> assertThat(e.failure()).isEqualTo(failure));
  }

  @Test
  void givenCallerWhoStillWaits_whenItsTurnComes_thenItIsSigned() {
    CompletableFuture<Message> answer = sign(waiting::add, TIMEOUT);
    await().until(() -> !waiting.isEmpty());
    assertThat(answer).isNotDone();

    waiting.remove().run();

    assertThat(((SignResponse) answer.join()).getSignature().size()).isEqualTo(64);
  }

  @Test
  void givenCallerWhoseTimeIsOver_whenItsTurnComes_thenNothingIsComputed() {
    CompletableFuture<Message> answer = sign(waiting::add, TIMEOUT);
    await().until(() -> !waiting.isEmpty());
    node.spend(TIMEOUT);

    waiting.remove().run();

    assertFailed(answer, RequestFailure.OVERLOADED);
  }

  @Test
  void givenNodeThatStops_whenItsTurnShouldCome_thenTheCallerHearsOfIt() {
    CompletableFuture<Message> answer =
        sign(
            task -> {
              throw new RejectedExecutionException();
            },
            TIMEOUT);

    assertFailed(answer, RequestFailure.SHUTTING_DOWN);
  }
}
