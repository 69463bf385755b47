// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.GeneratedKeys;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.state.machine.TextRequests;
import java.time.Duration;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One caller cannot take what all callers of the crypto service share. */
@Tag("slow")
class SharedComputationTest {
  private static final String KEY = "namespaces/pay/keys/k";
  private static final String DATA_KEY_PAIR =
      "GenerateDataKeyPair name: '" + KEY + "' algorithm: KEY_ALGORITHM_ED25519";

  private final SingleNode node = SingleNode.start();

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void givenManySlowItemsOfOneCaller_whenAnotherAsks_thenItWaitsForOneOfThem() {
    admin("CreateKey parent: 'namespaces/pay' key_id: 'k' algorithm: KEY_ALGORITHM_AES_256");
    admin(
        "CreateGrant grant_id: 'other' effect: EFFECT_ALLOW principal:"
            + " 'spiffe://quorumkeep.test/other' resource: '*' permissions:"
            + " PERMISSION_GENERATE_DATA_KEY");
    Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    CryptoDispatcher dispatcher = node.computations(tasks::add);
    CompletableFuture<?> greedy = send(dispatcher, SingleNode.ADMIN, 20);
    await().until(() -> tasks.size() == 20);
    CompletableFuture<?> other =
        send(dispatcher, new Principal("spiffe://quorumkeep.test/other"), 1);
    await().until(() -> tasks.size() == 21);

    tasks.remove().run();
    tasks.remove().run();

    assertThat(other).isDone();
    assertThat(greedy).isNotDone();
  }

  @Test
  void givenByteBudget_whenADataKeyPairIsGenerated_thenItsPrivateKeyCounts() {
    admin(
        "CreateKey parent: 'namespaces/pay' key_id: 'k' algorithm: KEY_ALGORITHM_AES_256"
            + " usage_budget {max_bytes: 10}");

    assertThatThrownBy(() -> admin(DATA_KEY_PAIR)).hasMessageContaining("of 10 bytes");
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.MATCH_NONE,
      names = {"AES.*", ".*CHACHA.*", "HMAC.*", "SECRET", ".*PKCS1"})
  void givenKindOfKeyPair_whenGenerated_thenItsPrivateKeyIsWithinWhatIsCounted(
      KeyAlgorithm algorithm) {
    KeyKind kind = KeyKindRegistry.of(algorithm.label());

    try (SecretBytes material = GeneratedKeys.of(kind);
        SecretBytes portable = kind.portable(material)) {
      int length = portable.lend(bytes -> bytes.length);
      assertThat(length).isLessThanOrEqualTo(DataKeyPairOperation.maxPrivateKeyBytes(algorithm));
    }
  }

  private void admin(String request) {
    var unused = node.ask(SingleNode.ADMIN, TextRequests.parse(request));
  }

  private static CompletableFuture<?> send(
      CryptoDispatcher dispatcher, Principal caller, int items) {
    CryptoDispatcher.IdentifiedRequest item =
        new CryptoDispatcher.IdentifiedRequest(
            TextRequests.parse(DATA_KEY_PAIR), new RequestId(9, items));
    return dispatcher.answer(
        new Origin(caller, ""), Collections.nCopies(items, item), Duration.ofMinutes(1));
  }
}
