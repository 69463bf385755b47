// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.admin;

import static io.quorumkeep.client.fake.FakeCluster.SHORT_DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status.Code;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.BatchCreateKeysResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotateKeyResponse;
import io.quorumkeep.v1.StreamRetrieveKeysRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class QuorumkeepAdminTest {
  private static final String CARD = "namespaces/pay/keys/card";
  private static final RotateKeyRequest ROTATION =
      RotateKeyRequest.newBuilder().setName(CARD).build();
  private static final RotateKeyResponse ROTATED =
      RotateKeyResponse.newBuilder().setKey(FakeResponses.key(CARD)).build();

  @TempDir Path directory;

  private FakeCluster cluster;
  private QuorumkeepClient client;
  private QuorumkeepAdmin admin;

  @BeforeEach
  void startTwoNodes() {
    cluster = FakeCluster.start(directory, 2);
    client = cluster.client().build();
    cluster.connectToAll(client);
    admin = client.admin();
  }

  @AfterEach
  void stopThem() {
    client.close();
    cluster.close();
  }

  @Test
  @Tag("slow")
  void givenAllUnaryMethodsOfTheApi_whenCalledByName_thenTheNodeIsAskedThatAndItsAnswerReturned()
      throws ReflectiveOperationException {
    for (ServiceDescriptor service : FakeNode.SERVICES) {
      if (service.equals(RetrievalServiceGrpc.getServiceDescriptor())
          || service.equals(CryptoServiceGrpc.getServiceDescriptor())) {
        continue; // QuorumkeepClient has what services need of those.
      }
      for (MethodDescriptor<?, ?> method : service.getMethods()) {
        String name = String.valueOf(method.getBareMethodName());
        if (name.matches("(Get|Renew)Token")) {
          continue; // Only a caller who comes with a token has one, and gRPC takes none.
        }
        Message request = prototype(method.getRequestMarshaller());
        Message answer = prototype(method.getResponseMarshaller());
        cluster.onAll(name, asked -> Optional.of(answer));

        Object returned =
            QuorumkeepAdmin.class
                .getMethod(
                    name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1),
                    request.getClass())
                .invoke(admin, request);

        assertThat(returned).as(name).isEqualTo(answer);
        assertThat(cluster.requests(request.getClass())).as(name).isNotEmpty();
      }
    }
  }

  private static Message prototype(MethodDescriptor.Marshaller<?> marshaller) {
    return (Message) ((MethodDescriptor.PrototypeMarshaller<?>) marshaller).getMessagePrototype();
  }

  @Test
  void givenNoRequestId_whenTheFirstNodeCannotAnswer_thenBothAttemptsHaveTheSameNewOne() {
    AtomicInteger asked = new AtomicInteger();
    cluster.onAll(
        "RotateKey",
        request -> {
          if (asked.getAndIncrement() == 0) {
            throw FakeErrors.noLeader();
          }
          return Optional.of(ROTATED);
        });

    assertThat(admin.rotateKey(ROTATION)).isEqualTo(ROTATED);

    assertThat(requestIds()).hasSize(2).containsOnly(requestIds().get(0));
    assertThat(UUID.fromString(requestIds().get(0)).version()).isEqualTo(7);
  }

  @Test
  void givenABatchWithoutIds_whenRetried_thenEachItemHasTheSameIdOfItsOwnInBothAttempts() {
    AtomicInteger asked = new AtomicInteger();
    cluster.onAll(
        "BatchCreateKeys",
        request -> {
          if (asked.getAndIncrement() == 0) {
            throw FakeErrors.noLeader();
          }
          return Optional.of(BatchCreateKeysResponse.getDefaultInstance());
        });
    CreateKeyRequest item = CreateKeyRequest.getDefaultInstance();
    BatchCreateKeysRequest batch =
        BatchCreateKeysRequest.newBuilder().addRequests(item).addRequests(item).build();

    admin.batchCreateKeys(batch);

    List<BatchCreateKeysRequest> sent = cluster.requests(BatchCreateKeysRequest.class);
    assertThat(sent).hasSize(2).containsOnly(sent.get(0));
    assertThat(sent.get(0).getRequestsList())
        .hasSize(2)
        .doesNotContain(item)
        .doesNotHaveDuplicates();
    assertThatThrownBy(() -> admin.withRequestId(UUID.randomUUID()).batchCreateKeys(batch))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void givenRequestIdOfTheCaller_whenCalled_thenItIsSentAndTheOneInTheMessageCountsMore() {
    cluster.onAll("RotateKey", request -> Optional.of(ROTATED));
    UUID chosen = UUID.fromString("01234567-89ab-4cde-8f01-23456789abcd");

    admin.withRequestId(chosen).rotateKey(ROTATION);
    admin.withRequestId(chosen).rotateKey(ROTATION.toBuilder().setRequestId("other").build());

    assertThat(requestIds()).containsExactlyInAnyOrder(chosen.toString(), "other");
  }

  @Test
  void givenRefusal_whenCalled_thenTheExceptionHasItsReasonAndTheRequestId() {
    var refusal = FakeErrors.of(Code.FAILED_PRECONDITION, "KEY_STATE_FORBIDS", "suspended");
    cluster.nodes().forEach(node -> node.refuse("RotateKey", refusal));

    var failure =
        catchThrowableOfType(
            QuorumkeepException.FailedPrecondition.class, () -> admin.rotateKey(ROTATION));

    assertThat(failure.reason()).isEqualTo("KEY_STATE_FORBIDS");
    assertThat(requestIds()).containsExactly(failure.requestId());
  }

  @Test
  @Tag("slow")
  void givenNodesThatSayNothing_whenCalled_thenOnlyAChangeMayHaveTakenEffect() {
    cluster.nodes().forEach(node -> node.hang("RotateKey").hang("GetKey"));

    QuorumkeepAdmin hasty = admin.withDeadline(SHORT_DEADLINE);

    var change =
        catchThrowableOfType(
            QuorumkeepException.DeadlineExceeded.class, () -> hasty.rotateKey(ROTATION));
    var read =
        catchThrowableOfType(
            QuorumkeepException.DeadlineExceeded.class,
            () -> hasty.getKey(GetKeyRequest.newBuilder().setName(CARD).build()));

    assertThat(change.outcomeUnknown()).isTrue();
    assertThat(requestIds()).contains(change.requestId());
    assertThat(read.outcomeUnknown()).isFalse();
    assertThat(read.requestId()).isEmpty();
    assertThat(read)
        .hasMessageContaining(
            "no node responded within " + SHORT_DEADLINE.toMillis() + " ms; tried: ")
        .hasMessageContaining(cluster.node(0).address())
        .hasMessageContaining(cluster.node(1).address());
  }

  @Test
  void givenStreamingMethod_whenCalled_thenItIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            admin.call(
                RetrievalServiceGrpc.getStreamRetrieveKeysMethod(),
                StreamRetrieveKeysRequest.getDefaultInstance()))
        .withMessageContaining("StreamRetrieveKeys");
  }

  @Test
  void givenThreePages_whenOnlyTheFirstTwoAreNeeded_thenTheThirdIsNotFetched() {
    cluster.onAll(
        "ListKeys",
        request -> {
          int page = ("0" + ((ListKeysRequest) request).getPageToken()).length() - 1;
          return Optional.of(
              ListKeysResponse.newBuilder()
                  .addKeys(FakeResponses.key("key-" + page))
                  .setNextPageToken(page == 2 ? "" : "x".repeat(page + 1))
                  .build());
        });

    assertThat(keys().limit(2)).extracting(Key::getName).containsExactly("key-0", "key-1");
    assertThat(cluster.requests(ListKeysRequest.class)).hasSize(2);
    assertThat(keys()).extracting(Key::getName).containsExactly("key-0", "key-1", "key-2");
  }

  private Stream<Key> keys() {
    ListKeysRequest.Builder request = ListKeysRequest.newBuilder().setParent("namespaces/pay");
    return Pages.of(
            token -> admin.listKeys(request.setPageToken(token).build()),
            ListKeysResponse::getNextPageToken)
        .flatMap(page -> page.getKeysList().stream());
  }

  private List<String> requestIds() {
    return cluster.requests(RotateKeyRequest.class).stream()
        .map(RotateKeyRequest::getRequestId)
        .toList();
  }
}
