// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.UnsealRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node does no work for a caller who has no right to it, or who no longer waits. */
class UnearnedWorkTest {
  private static final Duration TIMEOUT = Patience.LIMIT;
  private static final Origin ADMIN = new Origin(SingleNode.ADMIN, "127.0.0.1:1");
  private static final Origin GUEST =
      new Origin(new Principal("spiffe://quorumkeep.test/guest"), "127.0.0.1:2");

  private long requests;

  @ParameterizedTest(name = "level {0}")
  @ValueSource(ints = {10, 11})
  void givenNoGrant_whenKeysAreAskedFor_thenEachRefusalIsRecordedWithoutMaterial(int level) {
    try (SingleNode node = SingleNode.startAt(level)) {
      assertThat(ask(node, ADMIN, create("pair")).rejection()).isNull();
      // From here on, any attempt to make material fails the request.
      node.seal();
      Message imported =
          create("new").toBuilder().setSealedMaterial(ByteString.copyFrom(new byte[64])).build();

      for (Message request : List.of(create("new"), imported, rotate("pair"), rotate("missing"))) {
        long before = node.auditSequence();
        CommandOutcome outcome = ask(node, GUEST, request);

        assertThat(outcome.rejection())
            .extracting("reason")
            .isEqualTo(RejectionReason.PERMISSION_DENIED);
        assertThat(outcome.sequence()).isEqualTo(before + 1);
      }
    }
  }

  @ParameterizedTest(name = "level {0}")
  @ValueSource(ints = {10, 11})
  void givenStandIn_whenTheLogAllowsTheRequest_thenItIsSentBackAndNothingHappens(int level) {
    try (SingleNode node = SingleNode.startAt(level)) {
      assertThat(ask(node, ADMIN, create("pair")).rejection()).isNull();
      long before = node.auditSequence();

      for (Message request : List.of(create("new"), rotate("pair"))) {
        Settled standIn = requireNonNull(OperationRegistry.all().of(request).operation().standIn());
        CommandOutcome outcome =
            node.submissions()
                .submit(
                    new RequestSubmitter.Request(ADMIN, nextId(), 1, TIMEOUT),
                    ApiRequests.logged(request, standIn))
                .join();

        assertThat(outcome.rejection())
            .extracting("reason")
            .isIn(RejectionReason.EPOCH_STALE, RejectionReason.VERSION_TAKEN);
      }
      assertThat(node.auditSequence()).isEqualTo(before);
    }
  }

  @Test
  void givenDeadlineThatHasPassed_whenAKeyPairHasItsTurn_thenItIsDropped() {
    try (SingleNode node = SingleNode.start()) {
      node.seal();
      OperationDispatcher.Caller gone =
          new OperationDispatcher.Caller(ADMIN, nextId(), Duration.ZERO);

      assertThatThrownBy(() -> node.api().submit(gone, create("pair")).join())
          .cause()
          .isInstanceOfSatisfying(
              RequestFailedException.class,
              e -> assertThat(e.failure()).isEqualTo(RequestFailure.OVERLOADED));
    }
  }

  @Test
  void givenLoginWithoutCertificate_whenAShareIsEntered_thenItIsRefusedUnread() {
    Instant end = Instant.parse("2100-01-01T00:00:00Z");
    try (SingleNode node = SingleNode.start()) {
      for (Login login :
          List.of(
              Login.ofIssuer("pods", end),
              Login.ofCredential("app", 1),
              Login.ofCertificate(end).byToken("token"))) {
        Origin origin = new Origin(SingleNode.ADMIN, "127.0.0.1:1", "json", "", login);
        Message share = UnsealRequest.newBuilder().setShare(ByteString.copyFromUtf8("x")).build();

        assertThatThrownBy(() ->
                node.api()
                    .answer(new OperationDispatcher.Caller(origin, nextId(), TIMEOUT), share)
                    .join())
            .cause()
            .isInstanceOfSatisfying(
                RequestRejectedException.class,
                e -> assertThat(e.description()).contains("needs a client certificate"));
      }
    }
  }

  private CommandOutcome ask(SingleNode node, Origin origin, Message request) {
    return node.api()
        .submit(new OperationDispatcher.Caller(origin, nextId(), TIMEOUT), request)
        .join();
  }

  private RequestId nextId() {
    return new RequestId(9, ++requests);
  }

  private static CreateKeyRequest create(String id) {
    return CreateKeyRequest.newBuilder()
        .setParent("namespaces/shop")
        .setKeyId(id)
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_ED25519)
        .build();
  }

  private static RotateKeyRequest rotate(String id) {
    return RotateKeyRequest.newBuilder().setName("namespaces/shop/keys/" + id).build();
  }
}
