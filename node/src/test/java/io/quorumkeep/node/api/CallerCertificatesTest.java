// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.quorumkeep.node.AdjustableTime;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.CertificateKeys;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.trust.Retirements;
import io.quorumkeep.node.state.machine.TextRequests;
import io.quorumkeep.testing.Patience;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallerCertificatesTest {
  private final AdjustableTime time = new AdjustableTime();
  private final CallerCertificates certificates =
      new CallerCertificates(() -> Retirements.of(List.of()), time::now);

  @Test
  void givenOpenConnection_whenItsCertificateHasExpired_thenItsRequestIsRefused() {
    try (SingleNode node = SingleNode.start()) {
      var response =
          node.gateway()
              .answer(
                  endingIn(-1),
                  Patience.LIMIT,
                  TextRequests.parse("GetClusterStatus"),
                  Message::toString);

      assertThatThrownBy(response::join).hasMessageContaining("has expired");
      assertThat(node.gateway().shouldReconnect(endingIn(0))).isTrue();
      assertThat(node.gateway().shouldReconnect(endingIn(1))).isFalse();
    }
  }

  @Test
  void givenOverdueCertificate_whenOnlyItsSuccessorIsSeenForAMinute_thenItIsForgotten() {
    assertThat(certificates.hasExpired(endingIn(4))).isFalse();
    assertThat(certificates.hasExpired(endingIn(6))).isFalse();
    assertThat(certificates.expiring()).containsOnlyKeys(SingleNode.ADMIN.uri());

    time.advance(Duration.ofMinutes(2));

    assertThat(certificates.hasExpired(endingIn(6))).isFalse();
    assertThat(certificates.expiring()).isEmpty();
  }

  private Origin endingIn(int hours) {
    Instant end = time.now().plus(Duration.ofHours(hours));
    return new Origin(SingleNode.ADMIN, "")
        .with(
            Login.ofCertificate(end)
                .withCertificate(
                    new CertificateKeys(List.of("key"), end.minus(Duration.ofDays(1)))));
  }
}
