// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StaleFeatureLevelTest {
  private static final Message ENCRYPT =
      EncryptRequest.newBuilder().setName("namespaces/pay/keys/card").build();

  @Test
  void givenNodeWithoutState_whenAskedForAFeature_thenTheErrorIsRetryable() {
    try (SingleNode node = SingleNode.startAt(1)) {
      node.refuse(RequestFailure.NO_LEADER);

      assertFails(ask(node, ENCRYPT), "NO_LEADER");
      assertFails(ask(node, ComputeRequest.getDefaultInstance()), "NO_LEADER");
    }
  }

  @Test
  void givenUpgradeNotYetApplied_whenAskedForAFeature_thenTheErrorIsRetryable() {
    try (SingleNode node = SingleNode.startAt(1)) {
      assertFails(ask(node, ENCRYPT), "FEATURE_NOT_ENABLED");
      node.support(4);
      node.holdLog();
      var upgrade = ask(node, RaiseFeatureLevelRequest.newBuilder().setLevel(4).build());

      var response = ask(node, ENCRYPT);
      node.releaseLog();

      upgrade.join();
      assertFails(response, "NO_LEADER");
    }
  }

  private static CompletableFuture<String> ask(SingleNode node, Message request) {
    Origin origin = new Origin(SingleNode.ADMIN, "");
    return node.gateway().answer(origin, Duration.ofSeconds(30), request, response -> "done");
  }

  private static void assertFails(CompletableFuture<?> response, String reason) {
    assertThatThrownBy(response::join)
        .cause()
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().toString()).contains(reason));
  }
}
