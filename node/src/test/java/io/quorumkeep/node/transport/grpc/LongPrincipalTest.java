// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static io.quorumkeep.node.transport.grpc.ApiFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.quorumkeep.common.Feature;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GrantServiceGrpc;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;

/** Callers with SPIFFE ids that are as long as the standard allows, through TLS. */
class LongPrincipalTest {
  private static final RetrieveKeyRequest RETRIEVAL =
      RetrieveKeyRequest.newBuilder().setName("namespaces/pay/keys/card").build();

  private static String spiffeId(int length) {
    String start = "spiffe://quorumkeep.test/ns/";
    return start + "x".repeat(length - start.length());
  }

  private static ManagedChannel connect(ApiFixture api, String id) {
    return api.connect(
        api.pki().odd("any", List.of(id), List.of(KeyPurposeId.id_kp_clientAuth)), "TLSv1.3");
  }

  private static CreateGrantRequest grant(String name, String principal) {
    return CreateGrantRequest.newBuilder()
        .setGrantId(name)
        .setPrincipal(principal)
        .setResource(RETRIEVAL.getName())
        .addPermissions(Permission.PERMISSION_RETRIEVE_KEY)
        .setEffect(Effect.EFFECT_ALLOW)
        .build();
  }

  @Test
  void givenLongestId_whenTheUpgradeIsFinalized_thenItsOwnerIsServedAndOnRecord() {
    try (ApiFixture api = ApiFixture.startAt(Feature.LONG_PRINCIPALS.level() - 1)) {
      var unusedKey =
          KeyServiceGrpc.newBlockingStub(api.admin())
              .createKey(
                  CreateKeyRequest.newBuilder()
                      .setParent("namespaces/pay")
                      .setKeyId("card")
                      .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                      .build());
      var grants = GrantServiceGrpc.newBlockingStub(api.admin());
      var retrieval = RetrievalServiceGrpc.newBlockingStub(connect(api, spiffeId(2_048)));
      assertTooEarly(refusal(() -> retrieval.retrieveKey(RETRIEVAL)));
      assertTooEarly(refusal(() -> grants.createGrant(grant("long", spiffeId(2_048)))));
      assertTooEarly(refusal(() -> grants.createGrant(grant("long", spiffeId(256) + "/*"))));
      var unusedGrant = grants.createGrant(grant("short", spiffeId(255)));
      var unusedPattern = grants.createGrant(grant("short-path", spiffeId(255) + "/*"));

      api.node().support(Feature.LONG_PRINCIPALS.level());
      var unusedLevel =
          ClusterServiceGrpc.newBlockingStub(api.admin())
              .raiseFeatureLevel(
                  RaiseFeatureLevelRequest.newBuilder()
                      .setLevel(Feature.LONG_PRINCIPALS.level())
                      .build());

      assertThat(refusal(() -> retrieval.retrieveKey(RETRIEVAL)).reason())
          .isEqualTo("PERMISSION_DENIED");
      var unusedLong = grants.createGrant(grant("long", spiffeId(2_048)));
      assertThat(retrieval.retrieveKey(RETRIEVAL).getName()).startsWith(RETRIEVAL.getName());
      assertThat(
              AuditServiceGrpc.newBlockingStub(api.admin())
                  .listAuditRecords(
                      ListAuditRecordsRequest.newBuilder()
                          .setFromSequence(api.node().auditSequence() - 1)
                          .build())
                  .getRecordsList())
          .anyMatch(record ->
              record.getPrincipal().equals(spiffeId(2_048))
                  && record.getOperation().equals("RETRIEVE_KEY"));
    }
  }

  private static void assertTooEarly(ApiFixture.Refusal refusal) {
    assertThat(refusal.reason()).isEqualTo("FEATURE_NOT_ENABLED");
    assertThat(refusal.status().getMessage()).contains("finalize the upgrade");
  }

  @Test
  void givenIdOfOneByteMore_whenItsOwnerCalls_thenToldTheLimit() {
    try (ApiFixture api = ApiFixture.start()) {
      var retrieval = RetrievalServiceGrpc.newBlockingStub(connect(api, spiffeId(2_049)));

      ApiFixture.Refusal refusal = refusal(() -> retrieval.retrieveKey(RETRIEVAL));

      assertThat(refusal.reason()).isEqualTo("INVALID_IDENTITY");
      assertThat(refusal.status().getMessage())
          .endsWith("a SPIFFE ID may have at most 2048 bytes, but this one has 2049");
    }
  }
}
