// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static io.quorumkeep.v1.OffsiteConfirmation.OFFSITE_CONFIRMATION_CONFIRMED;
import static io.quorumkeep.v1.OffsiteConfirmation.OFFSITE_CONFIRMATION_PENDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.BatchCreateKeysResponse;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotateKeyResponse;
import io.quorumkeep.v1.SetOffsitePolicyRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import io.quorumkeep.v1.SuspendKeyResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What callers see of the off-site policy. */
class OffsiteResponsesTest {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final Duration LONG = Patience.LIMIT;
  private static final CreateKeyRequest CREATE =
      CreateKeyRequest.newBuilder()
          .setParent("namespaces/pay")
          .setKeyId("card")
          .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
          .setRequestId(new UUID(1, 1).toString())
          .build();

  private final SingleNode node = SingleNode.standingAt(Instant.parse("2030-01-01T00:00:00Z"));
  private final ApiGateway gateway = node.gateway();

  @BeforeEach
  void requireArchive() {
    confirm();
    var unused = confirmed(SetOffsitePolicyRequest.newBuilder().addCopies("archives/main").build());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void givenArchiveThatIsDown_whenRotatedAndSuspended_thenResponsesSayPending() {
    assertThat(((CreateKeyResponse) confirmed(CREATE)).getOffsite())
        .isEqualTo(OFFSITE_CONFIRMATION_CONFIRMED);
    node.advance(Duration.ofMinutes(1));

    var rotated = (RotateKeyResponse) call(RotateKeyRequest.newBuilder().setName(KEY).build());
    var found = (GetKeyResponse) call(GetKeyRequest.newBuilder().setName(KEY).build());
    var suspended = (SuspendKeyResponse) call(SuspendKeyRequest.newBuilder().setName(KEY).build());
    var status = (GetClusterStatusResponse) call(GetClusterStatusRequest.getDefaultInstance());

    assertThat(List.of(rotated.getOffsite(), suspended.getOffsite()))
        .containsOnly(OFFSITE_CONFIRMATION_PENDING);
    assertThat(rotated.getKey().getCurrentVersion()).isEqualTo(1);
    assertThat(rotated.getKey().getWaitingVersion()).isEqualTo(2);
    assertThat(found.getVersion().getName()).endsWith("/versions/1");
    assertThat(status.getOffsite().getWaitingVersions()).isEqualTo(1);
    assertThat(status.getOffsite().getUnconfirmedChanges()).isTrue();
  }

  @Test
  @Tag("slow")
  void givenNoConfirmationInTime_whenCreated_thenRefusedAndTheRetrySucceedsLater() {
    assertThatThrownBy(send(CREATE, Duration.ofSeconds(2))::join)
        .cause()
        .isInstanceOfSatisfying(
            ApiException.class,
            refused ->
                assertThat(refused.status().toString()).contains("NOT_YET_OFF_SITE", "UNKNOWN"));

    confirm();

    assertThat(((CreateKeyResponse) call(CREATE)).getOffsite())
        .isEqualTo(OFFSITE_CONFIRMATION_CONFIRMED);
  }

  @Test
  @Tag("slow")
  void givenNoConfirmationInTime_whenCreatedInABatch_thenEachIsRefusedAndTheRetrySucceedsLater() {
    BatchCreateKeysRequest batch =
        BatchCreateKeysRequest.newBuilder()
            .addRequests(CREATE)
            .addRequests(CREATE.toBuilder().setKeyId("pin").setRequestId(new UUID(1, 2).toString()))
            .build();

    var refused = (BatchCreateKeysResponse) send(batch, Duration.ofSeconds(2)).join();
    confirm();
    var retried = (BatchCreateKeysResponse) call(batch);

    assertThat(refused.getResultsList())
        .hasSize(2)
        .allSatisfy(each -> assertThat(each.getError().toString()).contains("NOT_YET_OFF_SITE"));
    assertThat(retried.getResultsList())
        .extracting(each -> each.getCreated().getOffsite())
        .containsExactly(OFFSITE_CONFIRMATION_CONFIRMED, OFFSITE_CONFIRMATION_CONFIRMED);
  }

  private Message confirmed(Message request) {
    long before = node.auditSequence();
    CompletableFuture<Message> response = send(request, LONG);
    Awaitility.await().until(() -> node.auditSequence() > before);
    assertThat(response).isNotDone();
    confirm();
    assertThat(node.auditSequence()).as("a confirmation leaves no record").isEqualTo(before + 1);
    return response.join();
  }

  private void confirm() {
    ClusterFacts facts = new StateReader(node.store()).cluster();
    var unused =
        call(
            ConfirmOffsiteRequest.newBuilder()
                .setArchive("main")
                .setArchiveId("first")
                .setClusterId(facts.clusterId())
                .setLogIndex(facts.appliedIndex())
                .setAuditSequence(facts.auditHead().sequence())
                .setChainHead(ByteString.copyFrom(facts.auditHead().digest()))
                .addEpochs(1)
                .build());
  }

  private Message call(Message request) {
    return send(request, LONG).join();
  }

  private CompletableFuture<Message> send(Message request, Duration timeout) {
    return gateway.answer(
        new Origin(SingleNode.ADMIN, "127.0.0.1:1"),
        timeout,
        request,
        Function.<Message>identity());
  }
}
