// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.state.query.ExpiringVersions;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.RotateKeyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ExpiringVersionsTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final String KEY = "namespaces/pay/keys/card";

  @Test
  void givenDefaultPeriods_whenTheirEndComesCloser_thenOnlyAVersionInUseCounts() {
    try (SingleNode node = SingleNode.standingAt(START)) {
      ExpiringVersions expiring =
          new ExpiringVersions(
              new StateReader(node.store()),
              (key, version) -> Usage.NONE.plusOne(day(500), 1, 1, 0));
      call(
          node,
          CreateKeyRequest.newBuilder()
              .setParent("namespaces/pay")
              .setKeyId("card")
              .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256));
      node.advance(Duration.ofDays(500));

      assertThat(expiring.count(day(549))).as("181 days before the end").isZero();
      assertThat(expiring.count(day(551))).isOne();
      assertThat(expiring.count(day(591))).as("unused for 91 days").isZero();

      call(node, RotateKeyRequest.newBuilder().setName(KEY));
      assertThat(expiring.count(day(551))).as("its successor protects").isZero();
    }
  }

  private static Instant day(int number) {
    return START.plus(Duration.ofDays(number));
  }

  private static void call(SingleNode node, Message.Builder request) {
    node.gateway()
        .answer(
            new Origin(SingleNode.ADMIN, "127.0.0.1:1"),
            Duration.ofSeconds(30),
            request.build(),
            Function.<Message>identity())
        .join();
  }
}
