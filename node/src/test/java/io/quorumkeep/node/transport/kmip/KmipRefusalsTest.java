// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.state.machine.TextRequests;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CancelDestructionResponse;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.GetKeyResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a KMIP client is refused, and what the audit trail says of it. */
class KmipRefusalsTest extends KmipTestBase {
  @BeforeEach
  void createKey() {
    KmipFixture.createAes(client, "@Name=\"master\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Destroy ID=$key                                  | WrongKeyLifecycleState     | KEY_STATE_FORBIDS
          Activate ID=$key                                 | WrongKeyLifecycleState     | KEY_STATE_FORBIDS
          Encrypt ID=$key Data=#78 IVCounterNonce=#00      | UnsupportedCryptographicParameters | INVALID_ARGUMENT
          Get ID=$key KeyWrapType=3                        | InvalidField               | INVALID_ARGUMENT
          Encrypt ID="missing" Data=#78                    | ObjectNotFound             | KEY_NOT_FOUND
          """)
  @Tag("slow")
  void givenRuleOfTheProtocol_whenItRefuses_thenOneRecordSaysSo(
      String request, String error, String reason) {
    long before = fixture.node().auditSequence();

    assertThat(
            KmipTestClient.messagesIn(
                client.send(
                    KmipTestClient.request("1.4", request.replace("$key", '"' + id() + '"')))))
        .isNotEmpty();

    assertThat(rejectedAfter(before))
        .singleElement()
        .satisfies(record -> {
          assertThat(record.getOperation()).isEqualTo("PROTOCOL_CALL");
          assertThat(record.getReason()).isEqualTo(reason);
          assertThat(record.getResource()).startsWith("namespaces/db/keys/").doesNotEndWith("*");
          assertThat(detail(record, "error").replace("_", "")).isEqualToIgnoringCase(error);
        });
  }

  @Test
  void givenFormatThatTheKeyLacks_whenRetrieved_thenTheAllowedUseIsFollowedByItsFailure() {
    long before = fixture.node().auditSequence();

    client.play(
        "version 2.0\n> Get ID=$key KeyFormatType=PKCS_1\n< Get fails KeyFormatTypeNotSupported");

    assertThat(rejectedAfter(before))
        .extracting(record -> detail(record, "allowed_by"))
        .containsExactly(Long.toString(before + 1));
  }

  @Test
  void givenSealByCommand_whenAKeyIsRetrievedOrCreated_thenTheClientIsToldAndEachIsRecorded() {
    admin("Seal");
    long before = fixture.node().auditSequence();

    client.play(
        """
        > Get ID=$key
        < Get fails GeneralFailure SEALED
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES @CryptographicLength=256}
        < Create fails GeneralFailure SEALED
        """);

    assertThat(rejectedAfter(before))
        .extracting(record -> record.getOperation() + " " + record.getReason())
        .containsExactly("RETRIEVE_KEY_VERSION SEALED", "CREATE_KEY SEALED");
  }

  @Test
  void givenLocate_whenAudited_thenTheRecordSaysWhatWasSoughtAndWhetherItExists() {
    long before = fixture.node().auditSequence();

    client.play("> Locate @Name=\"master\"\n< Locate ID=$key\n> Locate @Name=\"other\"\n< Locate");

    assertThat(fixture.recordsAfter(before))
        .extracting(record -> detail(record, "names") + " " + detail(record, "name_exists"))
        .containsExactly("master true", "other false");
  }

  @Test
  void givenLockedKeyThatWasExportableForAWhile_whenItsAttributesAreRead_thenTheLatchesAreOff() {
    client.play(
        """
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES @CryptographicLength=256
          @Sensitive=true @Extractable=false}
        < Create ObjectType=SymmetricKey ID=$locked
        """);
    String latches =
        """
        > GetAttributes ID=$locked AttributeName="Never Extractable"
          AttributeName="Always Sensitive"
        < GetAttributes ID=$locked @NeverExtractable=LATCH @AlwaysSensitive=LATCH
        """;
    client.play(latches.replace("LATCH", "true"));

    for (String exportable : List.of("true", "false")) {
      admin(
          "UpdateKey key {name: '"
              + KmipFixture.keyName(client, "$locked")
              + "' exportable: "
              + exportable
              + "} update_mask {paths: 'exportable'}");
    }

    client.play(latches.replace("LATCH", "false"));
  }

  @Test
  void givenEarlierFeatureLevel_whenAPreActiveKeyEncrypts_thenTheNodeRefuses() {
    restart(SingleNode.startAt(15));

    client.play(
        """
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES @CryptographicLength=256}
        < Create ObjectType=SymmetricKey ID=$new
        > Encrypt ID=$new Data=#78
        < Encrypt fails PermissionDenied PRE_ACTIVE
        """);
  }

  @Test
  void givenObjectFromAnEarlierFeatureLevel_whenTheLevelIsRaised_thenItsDatesBindEveryApi() {
    restart(SingleNode.startAt(15));
    client.play(
        """
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES @CryptographicLength=256
          @ActivationDate=2020-01-01T00:00:00Z @DeactivationDate=2021-01-01T00:00:00Z}
        < Create ObjectType=SymmetricKey ID=$old
        """);
    String encrypt = "Encrypt name: '" + KmipFixture.keyName(client, "$old") + "' plaintext: 'x'";
    admin(encrypt);

    fixture.node().support(Feature.KMIP_LIFECYCLE.level());
    admin("RaiseFeatureLevel");

    assertThatThrownBy(() -> admin(encrypt)).hasMessageContaining("Deactivation Date");
  }

  @ParameterizedTest
  @CsvSource({"$key, $next", "$next, $key"})
  void givenRekeyedKey_whenItsLastObjectIsDestroyed_thenNoVersionStaysUsable(
      String first, String second) {
    client.play("> ReKey ID=$key\n< ReKey ID=$next");

    for (String object : List.of(first, second)) {
      client.play(
          """
          > Revoke ID=OBJECT RevocationReason{RevocationReasonCode=Superseded}
          < Revoke ID=OBJECT
          > Destroy ID=OBJECT
          < Destroy ID=OBJECT
          """
              .replace("OBJECT", object));
    }

    GetKeyResponse found =
        (GetKeyResponse)
            fixture
                .node()
                .ask(
                    SingleNode.ADMIN,
                    TextRequests.parse(
                        "GetKey name: '" + KmipFixture.keyName(client, "$key") + "'"));
    assertThat(found.getKey().hasScheduledDestructionTime()).isTrue();
  }

  @Test
  void givenNameThatAnotherKeyTook_whenTheDestroyedKeyIsKept_thenTheResponseWarns() {
    String name = KmipFixture.keyName(client, "$key");
    admin("ScheduleDestruction name: '" + name + "'");
    KmipFixture.createAes(fixture.connect("db"), "@Name=\"master\"");

    CancelDestructionResponse kept =
        (CancelDestructionResponse)
            fixture
                .node()
                .ask(
                    SingleNode.ADMIN, TextRequests.parse("CancelDestruction name: '" + name + "'"));

    assertThat(kept.getWarningsList()).singleElement().asString().contains("\"master\"");
  }

  @Test
  void givenUnknownLoss_whenLocatedWithoutAHitByName_thenItFails() {
    restart(SingleNode.restored(1_000, null));

    client.play(
        """
        > Locate @CryptographicAlgorithm=AES
        < Locate fails GeneralFailure LOSS_NOT_ACCEPTED
        > Locate @UniqueIdentifier="missing"
        < Locate fails GeneralFailure LOSS_NOT_ACCEPTED
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES @CryptographicLength=256 @Name="a"}
        < Create fails GeneralFailure LOSS_NOT_ACCEPTED
        """);
  }

  private String id() {
    return client.variable("$key").asText();
  }

  private void admin(String request) {
    fixture.admin(TextRequests.parse(request));
  }

  private List<AuditRecord> rejectedAfter(long sequence) {
    return fixture.recordsAfter(sequence).stream()
        .filter(record -> record.getDecision() != Decision.DECISION_ALLOWED)
        .toList();
  }

  private static String detail(AuditRecord record, String name) {
    return record.getDetailsList().stream()
        .filter(each -> each.getName().equals(name))
        .map(each -> each.getValue())
        .findFirst()
        .orElse("");
  }
}
