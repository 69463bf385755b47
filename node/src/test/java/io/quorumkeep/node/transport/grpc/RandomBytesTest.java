// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static io.quorumkeep.node.transport.grpc.ApiFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.GenerateRandomBytesRequest;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class RandomBytesTest {
  private static ApiFixture api;
  private static KeyServiceGrpc.KeyServiceBlockingStub keys;

  @BeforeAll
  static void start() {
    api = ApiFixture.start();
    keys = KeyServiceGrpc.newBlockingStub(api.admin());
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static ByteString generate(int length) {
    return keys.generateRandomBytes(
            GenerateRandomBytesRequest.newBuilder().setLength(length).build())
        .getData();
  }

  @Test
  void givenLengths_whenAsked_thenSoManyBytesEachTimeOthersAndOnRecord() {
    assertThat(generate(1).size()).isEqualTo(1);
    assertThat(generate(1_024).size()).isEqualTo(1_024);
    // No failure may print them.
    assertThat(generate(32).equals(generate(32))).isFalse();

    List<AuditRecord> records =
        AuditServiceGrpc.newBlockingStub(api.admin())
            .listAuditRecords(ListAuditRecordsRequest.newBuilder().setPageSize(1_000).build())
            .getRecordsList();
    assertThat(records)
        .filteredOn(record -> record.getOperation().equals("GENERATE_RANDOM_BYTES"))
        .last()
        .extracting(AuditRecord::getDetailsList)
        .isEqualTo(
            List.of(
                AuditDetail.newBuilder().setName("length").setValue("32").build(),
                AuditDetail.newBuilder()
                    .setName("key_exchange")
                    .setValue("X25519MLKEM768")
                    .build()));
  }

  @Test
  void givenLengthOutOfRange_whenAsked_thenRefused() {
    for (int length : new int[] {-1, 0, 1_025}) {
      assertThat(refusal(() -> generate(length)).reason()).isEqualTo("INVALID_ARGUMENT");
    }
  }
}
