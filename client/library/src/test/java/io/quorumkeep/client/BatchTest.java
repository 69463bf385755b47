// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.GenerateMacResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How operations are packed into calls. {@code ClientIT} runs each on a real node. */
@Timeout(240)
class BatchTest {
  private static final byte[] NONE = {};

  @TempDir Path directory;

  private FakeCluster cluster;
  private QuorumkeepClient client;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cluster.onAll("Compute", request -> Optional.of(echo(request, -1, Code.OK)));
    client = cluster.client().adminDeadline(Duration.ofSeconds(40)).maxAttempts(2).build();
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private static Message echo(Message request, int refused, Code code) {
    ComputeResponse.Builder response = ComputeResponse.newBuilder();
    for (ComputeItem item : ((ComputeRequest) request).getItemsList()) {
      var ciphertext = item.getDecrypt().getCiphertext();
      ComputeResult.Builder result = response.addResultsBuilder();
      if (ciphertext.asReadOnlyByteBuffer().getInt() == refused) {
        result.setError(FakeErrors.status(code, "REFUSED", "no"));
      } else {
        result.setDecrypt(DecryptResponse.newBuilder().setPlaintext(ciphertext));
      }
    }
    return response.build();
  }

  /** All items share one array, as in a loop that reuses its buffer. */
  private List<CompletableFuture<Integer>> decrypt(int items, int bytes) {
    ByteBuffer buffer = ByteBuffer.allocate(bytes);
    return client.batch(
        IntStream.range(0, items).boxed().toList(),
        (crypto, number) ->
            crypto
                .decrypt(buffer.putInt(0, number).array(), NONE)
                .thenApply(plaintext -> ByteBuffer.wrap(plaintext).getInt()));
  }

  @Test
  void givenMoreThanOneCallTakes_whenBatched_thenEachItemGetsItsOwnResult() {
    assertThat(decrypt(2_000, 4).stream().map(CompletableFuture::join).toList())
        .isEqualTo(IntStream.range(0, 2_000).boxed().toList());
    assertThat(cluster.requests(ComputeRequest.class)).hasSize(8);
  }

  @Test
  void givenLargeItems_whenBatched_thenNoCallIsTooLargeForANode() {
    decrypt(20, 50_000).forEach(CompletableFuture::join);

    assertThat(cluster.requests(ComputeRequest.class))
        .hasSize(7)
        .allMatch(request -> request.getSerializedSize() < 256 << 10);
  }

  @Test
  void givenOneRefusal_whenBatched_thenTheOthersSucceed() {
    cluster.onAll("Compute", request -> Optional.of(echo(request, 1, Code.PERMISSION_DENIED)));

    List<CompletableFuture<Integer>> results = decrypt(3, 4);

    assertThatThrownBy(results.get(1)::join)
        .hasCauseInstanceOf(QuorumkeepException.PermissionDenied.class);
    assertThat(List.of(results.get(0).join(), results.get(2).join())).containsExactly(0, 2);
  }

  @Test
  void givenOutageDuringTheRetryOfOneItem_whenBatched_thenTheOthersKeepTheirResults() {
    AtomicInteger calls = new AtomicInteger();
    cluster.onAll(
        "Compute",
        request -> {
          if (calls.incrementAndGet() > 1) {
            throw FakeErrors.noLeader();
          }
          return Optional.of(echo(request, 0, Code.UNAVAILABLE));
        });

    List<CompletableFuture<Integer>> results = decrypt(2, 4);

    assertThatThrownBy(results.get(0)::join)
        .hasCauseInstanceOf(QuorumkeepException.Unavailable.class);
    assertThat(results.get(1).join()).isEqualTo(1);
  }

  @Test
  void givenOutage_whenBatched_thenTheRestFailsWithoutBeingSent() {
    cluster.node(0).refuse("Compute", FakeErrors.noLeader());

    assertThat(decrypt(3_000, 4))
        .allSatisfy(result ->
            assertThatThrownBy(result::join)
                .hasCauseInstanceOf(QuorumkeepException.Unavailable.class));
    assertThat(cluster.requests(ComputeRequest.class))
        .as("four calls, two attempts")
        .hasSizeLessThanOrEqualTo(8);
  }

  @Test
  void givenOperationThatThrows_whenBatched_thenNothingIsSent() {
    List<CompletableFuture<DataKeyPair>> started = new ArrayList<>();

    assertThatThrownBy(() ->
            client.batch(
                List.of("EC_P256", "P-256"),
                (crypto, type) -> {
                  started.add(crypto.generateDataKeyPair("pay/card", type, NONE));
                  return started.get(0);
                }))
        .hasMessageContaining("not a key type: \"P-256\"");

    await().atMost(FakeCluster.PATIENCE).until(started.get(0)::isCompletedExceptionally);
    assertThat(cluster.requests(ComputeRequest.class)).isEmpty();
  }

  @Test
  void givenChainedOperation_whenTheBatchHasLeft_thenItIsSentAlone() {
    cluster.node(0).answer("GenerateMac", GenerateMacResponse.newBuilder().setName("v1").build());

    List<CompletableFuture<MacTag>> results =
        client.batch(
            List.of(new byte[4]),
            (crypto, data) ->
                crypto
                    .decrypt(data, NONE)
                    .thenCompose(plain -> crypto.generateMac("pay/mac", plain)));

    assertThat(results.get(0).join().keyVersion()).isEqualTo("v1");
  }

  @Test
  void givenFuture_whenCancelled_thenTheNodeSeesIt() throws InterruptedException {
    cluster.node(0).hang("Decrypt");
    CompletableFuture<byte[]> result = client.async().decrypt(new byte[4], NONE);
    await().atMost(FakeCluster.PATIENCE).until(() -> cluster.requests(Message.class).size() == 1);

    result.cancel(true);

    assertThat(cluster.node(0).awaitCancellation()).isTrue();
  }
}
