// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.common.TraceHeaders;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.BatchCreateKeysResponse;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import io.quorumkeep.v1.SignResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Concurrent calls of the plain methods. A call that hangs makes the next ones gather. */
@Timeout(240)
class CoalescingTest {
  private static final int CALLS = 40;
  private static final byte[] NONE = {};
  private static final Duration LONG = Duration.ofMinutes(10);

  @TempDir Path directory;

  private final Set<String> failedOnce = ConcurrentHashMap.newKeySet();
  private FakeCluster cluster;
  private QuorumkeepClient client;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cluster.onAll(
        "RetrieveKey",
        request ->
            ((RetrieveKeyRequest) request).getName().endsWith("hangs")
                ? Optional.empty()
                : Optional.of(retrieve((RetrieveKeyRequest) request)));
    cluster.onAll(
        "BatchRetrieveKeys", batch -> Optional.of(FakeResponses.batch(batch, this::retrieve)));
    cluster.onAll("Encrypt", request -> Optional.of(encrypt((EncryptRequest) request)));
    cluster.onAll("Compute", this::compute);
    connect(cluster.client());
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private void connect(QuorumkeepClientBuilder builder) {
    if (client != null) {
      client.close();
    }
    client = builder.retrieveDeadline(LONG).adminDeadline(LONG).build();
    cluster.connectToAll(client);
  }

  private RetrieveKeyResponse retrieve(RetrieveKeyRequest request) {
    if (request.getName().endsWith("denied")) {
      throw FakeErrors.of(Code.PERMISSION_DENIED, "PERMISSION_DENIED", "no");
    }
    if (request.getName().endsWith("flaky") && failedOnce.add(request.getRequestId())) {
      throw FakeErrors.noLeader();
    }
    return FakeResponses.released(request);
  }

  /** Only the key named "pair" encrypts without a header. */
  private static EncryptResponse encrypt(EncryptRequest request) {
    byte[] first = {(byte) (request.getName().endsWith("pair") ? 0x30 : 1)};
    return EncryptResponse.newBuilder()
        .setName(request.getName())
        .setAuditSequence(request.getPlaintext().byteAt(0))
        .setCiphertext(ByteString.copyFrom(first).concat(request.getPlaintext()))
        .build();
  }

  private Optional<Message> compute(Message request) {
    ComputeResponse.Builder response = ComputeResponse.newBuilder();
    ((ComputeRequest) request)
        .getItemsList()
        .forEach(item -> response.addResultsBuilder().setEncrypt(encrypt(item.getEncrypt())));
    return Optional.of(response.build());
  }

  private <T> List<CompletableFuture<T>> gather(IntFunction<CompletableFuture<T>> call) {
    var unused = client.retrieveAsync("pay/hangs");
    return IntStream.range(0, CALLS).mapToObj(call).toList();
  }

  private List<RetrieveKeyRequest> batched() {
    return cluster.requests(BatchRetrieveKeysRequest.class).stream()
        .flatMap(batch -> batch.getRequestsList().stream())
        .toList();
  }

  private List<RetrieveKeyRequest> asked() {
    return Stream.concat(batched().stream(), cluster.requests(RetrieveKeyRequest.class).stream())
        .filter(request -> !request.getName().endsWith("hangs"))
        .toList();
  }

  @Test
  @Tag("slow")
  void givenLoneCaller_whenItCallsRepeatedly_thenEachCallIsSentAsItIs() {
    for (int i = 0; i < CALLS; i++) {
      client.retrieve("pay/card").close();
    }

    assertThat(asked()).hasSize(CALLS);
    assertThat(batched()).isEmpty();
  }

  @Test
  void givenCallThatHangs_whenMoreCome_thenTheyShareBatchesAndEachGetsItsOwnKey() {
    List<CompletableFuture<RetrievedKey>> keys = gather(i -> client.retrieveAsync("pay/k" + i));

    for (int i = 0; i < CALLS; i++) {
      assertThat(keys.get(i).join().name()).isEqualTo("namespaces/pay/keys/k" + i + "/versions/3");
    }
    assertThat(batched()).hasSizeGreaterThan(CALLS / 2);
    assertThat(asked())
        .extracting(RetrieveKeyRequest::getRequestId)
        .hasSize(CALLS)
        .doesNotHaveDuplicates();
  }

  @Test
  void givenItemsThatFail_whenCoalesced_thenEachHasItsOwnErrorAndOnlyTheRetryableOneIsRepeated() {
    List<String> names = List.of("pay/card", "pay/denied", "pay/flaky", "pay/card");
    List<CompletableFuture<RetrievedKey>> keys =
        gather(i -> client.retrieveAsync(names.get(i % 4)));

    for (int i = 0; i < CALLS; i++) {
      if (i % 4 == 1) {
        assertThatThrownBy(keys.get(i)::join)
            .cause()
            .isInstanceOfSatisfying(
                QuorumkeepException.PermissionDenied.class,
                denied ->
                    assertThat(asked())
                        .filteredOn(request -> request.getRequestId().equals(denied.requestId()))
                        .extracting(RetrieveKeyRequest::getName)
                        .containsExactly("namespaces/pay/keys/denied"));
      } else {
        keys.get(i).join().close();
      }
    }
    assertThat(asked()).hasSize(CALLS + CALLS / 4);
    assertThat(asked().stream().map(RetrieveKeyRequest::getRequestId).distinct()).hasSize(CALLS);
  }

  @Test
  @Tag("slow")
  void givenBatchThatHangs_whenOneItemHasAShortDeadline_thenOnlyThatOneFails() {
    cluster.node(0).hang("BatchRetrieveKeys").hang("RetrieveKey");
    QuorumkeepClient impatient = client.withDeadline(FakeCluster.SHORT_DEADLINE);

    List<CompletableFuture<RetrievedKey>> keys =
        gather(i -> (i == CALLS - 2 ? impatient : client).retrieveAsync("pay/card"));

    assertThat(keys.get(CALLS - 2))
        .failsWithin(FakeCluster.PATIENCE)
        .withThrowableThat()
        .withCauseInstanceOf(QuorumkeepException.DeadlineExceeded.class);
    assertThat(keys).filteredOn(CompletableFuture::isDone).hasSize(1);
    client.close();
    keys.forEach(key -> assertThat(key).failsWithin(FakeCluster.PATIENCE));
  }

  @Test
  void givenNodeThatRefusesBatches_whenCallsAreCoalesced_thenEachIsSentAlone() {
    cluster
        .node(0)
        .refuse(
            "BatchRetrieveKeys", FakeErrors.of(Code.INVALID_ARGUMENT, "MESSAGE_TOO_LARGE", "no"));

    gather(i -> client.retrieveAsync("pay/card")).forEach(key -> key.join().close());

    assertThat(batched()).isNotEmpty();
  }

  @Test
  void givenTracedCalls_whenCoalesced_thenTheNodeGetsEveryTrace() {
    AtomicInteger traces = new AtomicInteger();
    connect(
        cluster
            .client()
            .interceptor(call -> {
              if (call.method().endsWith("/RetrieveKey")) {
                call.setHeader(TraceHeaders.PARENT, "trace-" + traces.incrementAndGet());
              }
              return failure -> {};
            }));

    gather(i -> client.retrieveAsync("pay/card")).forEach(key -> key.join().close());

    List<String> received = new ArrayList<>(cluster.node(0).headers(TraceHeaders.PARENT));
    cluster
        .node(0)
        .headers(TraceHeaders.PARENTS)
        .forEach(all -> received.addAll(List.of(all.split(",", -1))));
    assertThat(batched()).isNotEmpty();
    assertThat(received)
        .containsAll(IntStream.rangeClosed(2, CALLS + 1).mapToObj(i -> "trace-" + i).toList());
  }

  @Test
  @Tag("slow")
  void givenOtherHeadersOrCoalescingOff_whenCallsAreConcurrent_thenEachIsSentAlone() {
    CallInterceptor tenant =
        call -> {
          call.setHeader("x-tenant", "acme");
          return failure -> {};
        };
    for (QuorumkeepClientBuilder builder :
        List.of(cluster.client().interceptor(tenant), cluster.client().coalesceCalls(false))) {
      connect(builder);

      gather(i -> client.retrieveAsync("pay/card")).forEach(key -> key.join().close());

      assertThat(batched()).isEmpty();
    }
  }

  @Test
  void givenEncryptions_whenCoalesced_thenEachHasItsOwnIdResultAndReceipt() {
    Set<Long> sequences = ConcurrentHashMap.newKeySet();
    AsyncCrypto crypto =
        client.withReceipts(receipt -> sequences.add(receipt.auditSequence())).async();

    List<CompletableFuture<byte[]>> all =
        IntStream.range(0, 100)
            .mapToObj(i -> crypto.encrypt("pay/card", new byte[] {(byte) i}, NONE))
            .toList();

    for (int i = 0; i < all.size(); i++) {
      assertThat(all.get(i).join()).containsExactly(1, i);
    }
    assertThat(sequences).hasSize(all.size());
    assertThat(
            cluster.requests(ComputeRequest.class).stream()
                .flatMap(batch -> batch.getItemsList().stream())
                .map(item -> item.getEncrypt().getRequestId()))
        .isNotEmpty()
        .doesNotContain("")
        .doesNotHaveDuplicates();
  }

  private List<CompletableFuture<CreateKeyResponse>> create(KeyAlgorithm algorithm) {
    cluster.onAll("CreateKey", request -> Optional.of(created((CreateKeyRequest) request)));
    return IntStream.range(0, CALLS)
        .mapToObj(i -> CreateKeyRequest.newBuilder().setKeyId("k" + i).setAlgorithm(algorithm))
        .map(key -> client.admin().callAsync(KeyServiceGrpc.getCreateKeyMethod(), key.build()))
        .toList();
  }

  private static CreateKeyResponse created(CreateKeyRequest request) {
    return CreateKeyResponse.newBuilder().setKey(FakeResponses.key(request.getKeyId())).build();
  }

  private static void assertCreated(List<CompletableFuture<CreateKeyResponse>> keys) {
    for (int i = 0; i < CALLS; i++) {
      assertThat(keys.get(i).join().getKey().getName()).isEqualTo("k" + i);
    }
  }

  @Test
  @Tag("slow")
  void givenCreations_whenConcurrent_thenThoseOfSecretKeysShareBatches() {
    cluster.onAll(
        "BatchCreateKeys",
        batch -> {
          BatchCreateKeysResponse.Builder response = BatchCreateKeysResponse.newBuilder();
          ((BatchCreateKeysRequest) batch)
              .getRequestsList()
              .forEach(item -> response.addResultsBuilder().setCreated(created(item)));
          return Optional.of(response.build());
        });

    assertCreated(create(KeyAlgorithm.KEY_ALGORITHM_RSA_2048));
    assertThat(cluster.requests(BatchCreateKeysRequest.class)).isEmpty();

    assertCreated(create(KeyAlgorithm.KEY_ALGORITHM_AES_256));
    assertThat(
            cluster.requests(BatchCreateKeysRequest.class).stream()
                .flatMap(batch -> batch.getRequestsList().stream())
                .map(CreateKeyRequest::getRequestId))
        .isNotEmpty()
        .doesNotContain("")
        .doesNotHaveDuplicates();
  }

  @Test
  void givenAnOlderNode_whenCreationsAreCoalesced_thenEachIsSentAlone() {
    cluster.node(0).refuse("BatchCreateKeys", io.grpc.Status.UNIMPLEMENTED.asRuntimeException());

    assertCreated(create(KeyAlgorithm.KEY_ALGORITHM_AES_256));

    assertThat(cluster.requests(BatchCreateKeysRequest.class)).isNotEmpty();
    assertThat(cluster.requests(CreateKeyRequest.class)).hasSize(CALLS);
  }

  @Test
  @Tag("slow")
  void givenABatchThatWaitsForItsConnection_whenAnItemTimesOut_thenItsOutcomeIsUnknown()
      throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      client.close();
      client =
          cluster
              .client()
              .nodes("127.0.0.1:" + silent.getLocalPort())
              .retrieveDeadline(LONG)
              .build();
      QuorumkeepClient impatient = client.withDeadline(FakeCluster.SHORT_DEADLINE);

      List<CompletableFuture<RetrievedKey>> keys =
          gather(i -> (i == CALLS - 2 ? impatient : client).retrieveAsync("pay/card"));

      assertThatThrownBy(keys.get(CALLS - 2)::join)
          .cause()
          .isInstanceOfSatisfying(
              QuorumkeepException.DeadlineExceeded.class,
              late -> assertThat(late.outcomeUnknown()).isTrue());
    }
  }

  @Test
  @Tag("slow")
  void givenSlowOperationsOrAChosenId_whenConcurrent_thenNoneSharesABatch() {
    cluster.node(0).answer("Sign", SignResponse.getDefaultInstance());
    client.async().encrypt("pay/pair", new byte[1], NONE).join();
    AsyncCrypto sameId = client.withRequestId(UUID.randomUUID()).async();
    List<CompletableFuture<?>> all = new ArrayList<>();

    for (int i = 0; i < CALLS; i++) {
      all.add(client.async().sign("pay/rsa", new byte[1]));
      all.add(client.async().encrypt("pay/pair", new byte[1], NONE));
      all.add(client.async().encrypt("pay/card", new byte[16 << 10], NONE));
      all.add(sameId.encrypt("pay/card", new byte[1], NONE));
    }

    all.forEach(CompletableFuture::join);
    assertThat(cluster.requests(ComputeRequest.class)).isEmpty();
  }
}
