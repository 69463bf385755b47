// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.quorumkeep.common.Feature;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which key exchange a client gets, and that the node tells. */
class KeyExchangeTest {
  private static ApiFixture api;

  @BeforeAll
  static void start() {
    api = ApiFixture.start();
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @ParameterizedTest
  @CsvSource({
    "X25519MLKEM768, X25519_ML_KEM_768, X25519MLKEM768",
    "X25519 P-256 X25519MLKEM768, X25519_ML_KEM_768, X25519MLKEM768",
    "P-256 X25519, X25519, x25519",
    "P-256, P_256, secp256r1",
    "P-521 P-384, P_384, secp384r1",
    "P-521, P_521, secp521r1"
  })
  void givenWhatAClientOffers_whenItAsks_thenTheBestIsTakenAndRecordedAndCounted(
      String offered, KeyExchange best, String recorded) throws SSLException {
    long before = api.server().handshakes().of(best);

    AuditRecord record = recordOfARequest(api, api.offering(offered.split(" ", -1)));

    assertThat(record.getDetailsList())
        .filteredOn(detail -> detail.getName().equals("key_exchange"))
        .extracting(detail -> detail.getValue())
        .containsExactly(recorded);
    assertThat(api.server().handshakes().of(best)).isEqualTo(before + 1);
  }

  @Test
  void givenAnOlderFeatureLevel_whenAClientAsks_thenItIsCountedButNotRecorded() {
    try (ApiFixture older = ApiFixture.startAt(Feature.PROTOCOL_ADAPTERS.level() - 1)) {
      AuditRecord record = recordOfARequest(older, older.admin());

      assertThat(record.getDetailsList()).noneMatch(d -> d.getName().equals("key_exchange"));
      assertThat(older.server().handshakes().of(KeyExchange.X25519_ML_KEM_768)).isOne();
    }
  }

  /** A look at the audit trail finds its own record. */
  private static AuditRecord recordOfARequest(ApiFixture node, ManagedChannel channel) {
    List<AuditRecord> records =
        AuditServiceGrpc.newBlockingStub(channel)
            .withDeadlineAfter(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS)
            .listAuditRecords(
                ListAuditRecordsRequest.newBuilder()
                    .setFromSequence(node.node().auditSequence() + 1)
                    .setOperation("READ_AUDIT")
                    .build())
            .getRecordsList();
    assertThat(records).hasSize(1);
    return records.get(0);
  }
}
