// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static io.quorumkeep.node.transport.grpc.ApiFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResult;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BatchCreateTest {
  private final ApiFixture api = ApiFixture.start();
  private final KeyServiceGrpc.KeyServiceBlockingStub keys =
      KeyServiceGrpc.newBlockingStub(api.admin());

  @AfterEach
  void stop() {
    api.close();
  }

  private static CreateKeyRequest request(String keyId) {
    return CreateKeyRequest.newBuilder()
        .setParent("namespaces/pay")
        .setKeyId(keyId)
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
        .setRequestId(UUID.randomUUID().toString())
        .build();
  }

  private static List<CreateKeyRequest> requests(int count) {
    return IntStream.range(0, count).mapToObj(i -> request("k" + i)).toList();
  }

  private List<CreateKeyResult> create(List<CreateKeyRequest> requests) {
    return keys.batchCreateKeys(
            BatchCreateKeysRequest.newBuilder().addAllRequests(requests).build())
        .getResultsList();
  }

  private List<AuditRecord> creations() {
    return AuditServiceGrpc.newBlockingStub(api.admin())
        .listAuditRecords(ListAuditRecordsRequest.newBuilder().setPageSize(1_000).build())
        .getRecordsList()
        .stream()
        .filter(record -> record.getResource().startsWith("namespaces/pay/"))
        .toList();
  }

  @Test
  void givenItemsThatFareDifferently_whenCreated_thenEachHasItsOwnOutcomeInOrder() {
    CreateKeyRequest pair =
        request("pair").toBuilder().setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_ED25519).build();
    CreateKeyRequest badId = request("other").toBuilder().setRequestId("1").build();

    List<CreateKeyResult> results =
        create(List.of(pair, request("card"), request("card"), request("a b"), badId));

    assertThat(results)
        .extracting(result ->
            result.hasCreated()
                ? result.getCreated().getKey().getName()
                : refusal(result.getError()).reason())
        .containsExactly(
            "namespaces/pay/keys/pair",
            "namespaces/pay/keys/card",
            "KEY_ALREADY_EXISTS",
            "INVALID_NAME",
            "INVALID_REQUEST_ID");
  }

  @Test
  void givenABatch_whenCreated_thenEachKeyHasItsOwnRecordAndAllShareOneEntry() {
    List<CreateKeyRequest> requests = requests(20);

    assertThat(create(requests)).allMatch(CreateKeyResult::hasCreated);

    List<AuditRecord> records = creations();
    assertThat(records)
        .extracting(AuditRecord::getRequestId)
        .isEqualTo(requests.stream().map(CreateKeyRequest::getRequestId).toList());
    assertThat(records.stream().map(AuditRecord::getRaftIndex).distinct()).hasSize(1);
  }

  @Test
  void givenABatch_whenItemsAreRetriedTogetherOrAlone_thenNothingHappensTwice() {
    List<CreateKeyRequest> requests = requests(256);
    List<CreateKeyResult> first = create(requests);

    assertThat(create(requests)).isEqualTo(first);
    assertThat(keys.createKey(requests.get(7))).isEqualTo(first.get(7).getCreated());
    assertThat(creations()).hasSize(256);
  }

  @Test
  void givenNoItemsOrTooManyOrAnUnknownField_whenSent_thenNothingIsCreated() {
    BatchCreateKeysRequest newer =
        BatchCreateKeysRequest.newBuilder()
            .addRequests(request("card"))
            .setUnknownFields(
                UnknownFieldSet.newBuilder()
                    .addField(9, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                    .build())
            .build();

    assertThat(refusal(() -> create(List.of())).reason()).isEqualTo("INVALID_ARGUMENT");
    assertThat(refusal(() -> create(requests(257))).reason()).isEqualTo("TOO_MANY_ITEMS");
    assertThat(refusal(() -> keys.batchCreateKeys(newer)).reason())
        .isEqualTo("FEATURE_NOT_ENABLED");
    assertThat(creations()).isEmpty();
  }
}
