// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.api.CryptoDispatcher;
import io.quorumkeep.node.api.OperationDispatcher;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DryRunGrantRequest;
import io.quorumkeep.v1.DryRunGrantResponse;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.GenerateDataKeyPairRequest;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.GrantServiceGrpc;
import io.quorumkeep.v1.HistoryServiceGrpc;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.ReEncryptRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Conditions that look into uses, for calls with many items and dry runs of many pages. */
class ConditionsOfUsesTest {
  private static final Duration TIMEOUT = Patience.LIMIT;
  private static final String DOMAIN = "spiffe://quorumkeep.test/";
  private static final String KEY = "namespaces/pay/keys/card";

  private static ApiFixture api;

  @BeforeAll
  static void start() {
    api = ApiFixture.start();
    var unused =
        KeyServiceGrpc.newBlockingStub(api.admin())
            .createKey(
                CreateKeyRequest.newBuilder()
                    .setParent("namespaces/pay")
                    .setKeyId("card")
                    .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                    .build());
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @Test
  void givenItemsOfTwoTenants_whenSentInOneCall_thenEvaluatedApartAndCountedEach() {
    grant("mixed", "mixed", fields("tenant=a").setUsesPerDay(3));
    long before = api.node().auditSequence();

    assertThat(
            allowed(
                "mixed", encrypt("tenant=a,row=1"), encrypt("tenant=b"), encrypt("tenant=a,row=2")))
        .containsExactly(true, false, true);
    assertThat(api.node().auditSequence()).as("equal items share a record").isEqualTo(before + 2);
    assertThat(allowed("mixed", encrypt("tenant=a"), encrypt("tenant=a"))).containsOnly(false);
    assertThat(allowed("mixed", encrypt("tenant=a"))).containsExactly(true);
  }

  @Test
  void givenGrantForOneTenant_whenAnyOperationHasAssociatedData_thenThatIsEvaluated() {
    grant("each", "each", fields("tenant=a"));
    grant("maker", "maker", fields("tenant"));

    for (String tenant : List.of("tenant=a", "tenant=b")) {
      ByteString data = ByteString.copyFromUtf8(tenant);
      assertThat(
              allowed(
                  "each",
                  ComputeItem.newBuilder()
                      .setDecrypt(
                          DecryptRequest.newBuilder()
                              .setCiphertext(ciphertext(tenant))
                              .setAssociatedData(data)),
                  ComputeItem.newBuilder()
                      .setGenerateDataKey(
                          GenerateDataKeyRequest.newBuilder().setName(KEY).setAssociatedData(data)),
                  ComputeItem.newBuilder()
                      .setGenerateDataKeyPair(
                          GenerateDataKeyPairRequest.newBuilder()
                              .setName(KEY)
                              .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_ED25519)
                              .setAssociatedData(data)),
                  reEncrypt(tenant, "tenant=a"),
                  reEncrypt("tenant=a", tenant)))
          .as(tenant)
          .containsOnly(tenant.equals("tenant=a"));
    }
  }

  @Test
  void givenGrantOnItsWay_whenUseFollowsItIntoTheLog_thenItIsAllowedWithOneRecord() {
    SingleNode node = api.node();
    long before = node.auditSequence();
    OperationDispatcher.Caller admin =
        new OperationDispatcher.Caller(
            new Origin(SingleNode.ADMIN, ""), new RequestId(1, 1), TIMEOUT);
    CryptoDispatcher.IdentifiedRequest use =
        new CryptoDispatcher.IdentifiedRequest(
            encrypt("tenant=a").getEncrypt(), new RequestId(1, 2));
    node.holdLog();
    var granted = node.api().answer(admin, allow("new", "new", fields("tenant=a")));
    var answers =
        node.computations()
            .answer(new Origin(new Principal(DOMAIN + "new"), ""), List.of(use), TIMEOUT);

    node.releaseLog();

    assertThat(granted).succeedsWithin(TIMEOUT);
    assertThat(((EncryptResponse) answers.join().get(0).join()).getAuditSequence())
        .isEqualTo(before + 2);
  }

  @Test
  @Tag("slow")
  void givenTwoBoundsOnManyPages_whenOneIsRevokedInADryRun_thenTheOtherIsUsedUpSooner() {
    grant("first", "busy", GrantConditions.newBuilder().setUsesPerDay(30));
    grant("second", "busy", GrantConditions.newBuilder().setUsesPerDay(120));
    for (int i = 0; i < 70; i++) {
      assertThat(allowed("busy", encrypt(""))).containsExactly(true);
      assertThat(allowed("busy", encrypt(""))).containsExactly(true);
    }

    List<DryRunGrantResponse> pages =
        dryRun(DryRunGrantRequest.newBuilder().setRevoke("grants/first"));

    assertThat(pages).hasSizeGreaterThan(1);
    assertThat(pages.stream().mapToLong(DryRunGrantResponse::getWouldBeDenied).sum()).isEqualTo(20);
    assertThat(pages.stream().mapToLong(DryRunGrantResponse::getWouldBeAllowed).sum()).isZero();
  }

  @Test
  @Tag("slow")
  void givenAsManyBoundsAsADryRunFollows_whenThereIsOneMore_thenItSaysSo() {
    GrantConditions.Builder one = GrantConditions.newBuilder().setUsesPerDay(1);
    IntStream.range(0, 100).forEach(number -> grant("many-" + number, "many", one));
    DryRunGrantRequest.Builder request = DryRunGrantRequest.newBuilder().setRevoke("grants/many-0");
    assertThat(dryRun(request.clone())).hasSizeGreaterThan(1);

    grant("many-100", "many", one);

    assertThat(ApiFixture.refusal(() -> dryRun(request)).status().getMessage())
        .contains("more than 100 grants with uses_per_day");
  }

  private static List<DryRunGrantResponse> dryRun(DryRunGrantRequest.Builder request) {
    List<DryRunGrantResponse> pages = new ArrayList<>();
    do {
      pages.add(HistoryServiceGrpc.newBlockingStub(api.admin()).dryRunGrant(request.build()));
      request.setPageToken(pages.get(pages.size() - 1).getNextPageToken());
    } while (!request.getPageToken().isEmpty() && pages.size() < 100);
    return pages;
  }

  private static GrantConditions.Builder fields(String field) {
    return GrantConditions.newBuilder().addAssociatedData(field);
  }

  private static void grant(String id, String client, GrantConditions.Builder conditions) {
    var unused =
        GrantServiceGrpc.newBlockingStub(api.admin()).createGrant(allow(id, client, conditions));
  }

  private static CreateGrantRequest allow(
      String id, String client, GrantConditions.Builder conditions) {
    return CreateGrantRequest.newBuilder()
        .setGrantId(id)
        .setPrincipal(DOMAIN + client)
        .setResource(KEY)
        .addPermissions(Permission.PERMISSION_ENCRYPT)
        .addPermissions(Permission.PERMISSION_DECRYPT)
        .addPermissions(Permission.PERMISSION_RE_ENCRYPT)
        .addPermissions(Permission.PERMISSION_GENERATE_DATA_KEY)
        .setEffect(Effect.EFFECT_ALLOW)
        .setConditions(conditions)
        .build();
  }

  private static ComputeItem.Builder encrypt(String data) {
    return ComputeItem.newBuilder()
        .setEncrypt(
            EncryptRequest.newBuilder()
                .setName(KEY)
                .setAssociatedData(ByteString.copyFromUtf8(data)));
  }

  private static ComputeItem.Builder reEncrypt(String from, String to) {
    return ComputeItem.newBuilder()
        .setReEncrypt(
            ReEncryptRequest.newBuilder()
                .setCiphertext(ciphertext(from))
                .setAssociatedData(ByteString.copyFromUtf8(from))
                .setNewAssociatedData(ByteString.copyFromUtf8(to)));
  }

  private static ByteString ciphertext(String data) {
    return CryptoServiceGrpc.newBlockingStub(api.client("maker"))
        .encrypt(encrypt(data).getEncrypt())
        .getCiphertext();
  }

  /** For each item, whether it was computed. Otherwise it must be the grants that refused it. */
  private static List<Boolean> allowed(String client, ComputeItem.Builder... items) {
    ComputeRequest.Builder request = ComputeRequest.newBuilder();
    List.of(items).forEach(request::addItems);
    List<ComputeResult> results =
        CryptoServiceGrpc.newBlockingStub(api.client(client))
            .compute(request.build())
            .getResultsList();
    assertThat(results)
        .filteredOn(ComputeResult::hasError)
        .allMatch(
            result -> ApiFixture.refusal(result.getError()).reason().equals("PERMISSION_DENIED"));
    return results.stream().map(result -> !result.hasError()).toList();
  }
}
