// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.quorumkeep.client.ReEncryptionResult.ReEncrypted;
import io.quorumkeep.client.ReEncryptionResult.Refused;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.ReEncryptResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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

@Timeout(300)
@Tag("slow")
class ReEncryptionTest {
  private static final String VERSION = "namespaces/pay/keys/card/versions/2";

  @TempDir Path directory;

  private FakeCluster cluster;
  private QuorumkeepClient client;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    client = cluster.client().build();
    answer(number -> made(number).build());
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private void answer(Function<ByteString, ComputeResult> outcome) {
    cluster.onAll("Compute", asked -> Optional.of(compute(asked, outcome)));
  }

  private static Message compute(Message asked, Function<ByteString, ComputeResult> outcome) {
    ComputeResponse.Builder answer = ComputeResponse.newBuilder();
    for (ComputeItem item : ((ComputeRequest) asked).getItemsList()) {
      ReEncryptRequest request = item.getReEncrypt();
      assertThat(request.getNewAssociatedData()).isEqualTo(request.getAssociatedData());
      answer.addResults(outcome.apply(request.getCiphertext()));
    }
    return answer.build();
  }

  private static ComputeResult.Builder made(ByteString ciphertext) {
    return ComputeResult.newBuilder()
        .setReEncrypt(
            ReEncryptResponse.newBuilder()
                .setName(VERSION)
                .setCiphertext(ciphertext.concat(ByteString.copyFromUtf8("!"))));
  }

  private static ComputeResult refused(Code code, String reason) {
    return ComputeResult.newBuilder().setError(FakeErrors.status(code, reason, "no")).build();
  }

  private static EncryptedData numbered(int number, int bytes) {
    return new EncryptedData(
        ByteBuffer.allocate(bytes).putInt(number).array(), new byte[] {(byte) number});
  }

  private Stream<ReEncryptionResult<Integer>> reEncrypt(int items, int bytes) {
    return client.reEncryptAll(
        "", IntStream.range(0, items).boxed(), number -> numbered(number, bytes));
  }

  @Test
  void givenMoreThanOneCallTakes_whenReEncrypted_thenEachIsDoneOnceAndInOrder() {
    List<ReEncryptionResult<Integer>> results = reEncrypt(3_000, 40).toList();

    assertThat(results).hasSize(3_000);
    for (int i = 0; i < results.size(); i++) {
      ReEncrypted<Integer> made = (ReEncrypted<Integer>) results.get(i);
      assertThat(made.item()).isEqualTo(i);
      assertThat(made.keyVersion()).isEqualTo(VERSION);
      assertThat(ByteBuffer.wrap(made.ciphertext()).getInt()).isEqualTo(i);
      assertThat(made.ciphertext()).hasSize(41);
    }
    assertThat(cluster.requests(ComputeRequest.class)).hasSize(12);
  }

  @Test
  void givenLongCiphertexts_whenReEncrypted_thenNoCallIsTooLongForANode() {
    assertThat(reEncrypt(40, 50_000)).hasSize(40);

    assertThat(cluster.requests(ComputeRequest.class))
        .hasSizeGreaterThan(10)
        .allMatch(request -> request.getSerializedSize() < 256 << 10);
  }

  @Test
  void givenDamagedCiphertext_whenReEncrypted_thenTheOthersAreDone() {
    answer(ciphertext ->
        ciphertext.byteAt(3) == 7
            ? refused(Code.INVALID_ARGUMENT, "INPUT_REFUSED")
            : made(ciphertext).build());

    List<ReEncryptionResult<Integer>> results = reEncrypt(10, 4).toList();

    assertThat(results).filteredOn(Refused.class::isInstance).hasSize(1);
    assertThat(((Refused<Integer>) results.get(7)).failure().reason()).isEqualTo("INPUT_REFUSED");
  }

  @Test
  void givenBusyNode_whenReEncrypted_thenOnlyWhatWasNotDoneIsSentAgain() {
    ConcurrentHashMap<ByteString, AtomicInteger> asked = new ConcurrentHashMap<>();
    answer(ciphertext ->
        asked.computeIfAbsent(ciphertext, any -> new AtomicInteger()).incrementAndGet() == 1
                && ciphertext.byteAt(3) % 5 == 0
            ? refused(Code.UNAVAILABLE, "NO_LEADER")
            : made(ciphertext).build());

    List<ReEncryptionResult<Integer>> results = reEncrypt(100, 4).toList();

    assertThat(results).hasSize(100).allMatch(ReEncrypted.class::isInstance);
    assertThat(results).extracting(ReEncryptionResult::item).isSorted();
    assertThat(asked.values().stream().mapToInt(AtomicInteger::get).sum()).isEqualTo(120);
  }

  @Test
  void givenUnreachableCluster_whenReEncrypted_thenItThrowsAfterWhatIsDone() {
    AtomicInteger calls = new AtomicInteger();
    cluster.onAll(
        "Compute",
        asked -> {
          if (calls.incrementAndGet() > 2) {
            throw FakeErrors.of(Code.PERMISSION_DENIED, "PERMISSION_DENIED", "no");
          }
          return Optional.of(compute(asked, ciphertext -> made(ciphertext).build()));
        });
    List<Integer> done = new java.util.ArrayList<>();

    assertThatThrownBy(() -> reEncrypt(3_000, 4).forEach(result -> done.add(result.item())))
        .isInstanceOf(QuorumkeepException.class);

    assertThat(done).hasSizeLessThanOrEqualTo(512).isSorted().doesNotHaveDuplicates();
  }
}
