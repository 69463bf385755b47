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
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ExpiringVersionsTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final String KEY = "namespaces/pay/keys/card";

  @Test
  void givenDefaultPeriods_whenTheirEndComesCloser_thenEachVersionThatIsStillNeededCounts() {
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

      assertThat(expiring.count(day(1_700))).as("unused, but data may need it").isOne();
      for (String name : List.of(KEY + "/versions/1", KEY)) {
        call(
            node,
            RevokeKeyRequest.newBuilder()
                .setName(name)
                .setReason(RevocationReason.REVOCATION_REASON_SUPERSEDED));
        assertThat(expiring.count(day(1_700))).as("it still decrypts").isOne();
      }
      call(
          node,
          ScheduleDestructionRequest.newBuilder().setName(KEY + "/versions/1").setReason("unused"));
      assertThat(expiring.count(day(1_700))).isZero();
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
