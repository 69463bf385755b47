// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.v1.CancelDestructionRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What KMIP's objects are in the cluster, and what its rules do to them. */
class KmipObjectsTest extends KmipTestBase {
  private void assertMaterial(String id, String variable) {
    client.play(
        """
        > Get ID=%1$s
        < Get ObjectType=SymmetricKey ID=%1$s SymmetricKey{KeyBlock{KeyValue{
            KeyMaterial=#%2$s} ...}}
        """,
        id, variable);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.0", "1.1", "1.2", "1.3", "1.4", "2.0", "2.1"})
  @Tag("slow")
  void givenAnyVersion_whenAKeyIsRead_thenTheResponseHasThatVersionAndOneAuditRecord(
      String version) {
    KmipFixture.createAes(client, "");
    client.play("version " + version);
    long before = fixture.node().auditSequence();

    assertMaterial("$key", "$first/32");

    assertThat(fixture.recordsAfter(before))
        .singleElement()
        .satisfies(record -> {
          assertThat(record.getOperation()).startsWith("RETRIEVE_KEY");
          assertThat(record.getPrincipal()).endsWith("/kmip/db/host");
          assertThat(record.getDetailsList()).anyMatch(each -> each.getValue().equals("kmip"));
        });
  }

  @Test
  void givenRotationAndTwentyYears_whenReadByItsIdentifier_thenItIsTheSameKey() {
    restart(SingleNode.standingAt(Instant.now()));
    KmipFixture.createAes(client, "@Name=\"master\"");
    assertMaterial("$key", "$first");

    fixture.admin(
        RotateKeyRequest.newBuilder().setName(KmipFixture.keyName(client, "$key")).build());
    fixture.node().pass(Duration.ofDays(20 * 366));

    assertMaterial("$key", "$first");
    client.play("> Locate @Name=\"master\" @State=Active\n< Locate ID=$key");
  }

  @Test
  void givenKeyOfAnotherApi_whenLocatedByAlgorithmAndLength_thenItIsFound() {
    KmipFixture.createAes(client, "@Name=\"master\"");
    String parent = KmipFixture.keyName(client, "$key").replaceFirst("/keys/.*", "");
    for (int i = 0; i < 20; i++) {
      fixture.admin(
          CreateKeyRequest.newBuilder()
              .setParent(parent)
              .setKeyId("plain" + i)
              .setAlgorithm(
                  i == 9 ? KeyAlgorithm.KEY_ALGORITHM_AES_128 : KeyAlgorithm.KEY_ALGORITHM_AES_256)
              .build());
    }

    client.play(
        "> Locate MaximumItems=1 @CryptographicAlgorithm=AES @CryptographicLength=128\n"
            + "< Locate LocatedItems=1 ID=$plain");

    assertThat(KmipFixture.keyName(client, "$plain")).endsWith("/plain9");
  }

  @Test
  void givenRekey_whenLocated_thenTheNameHasMovedAndBothIdentifiersKeepTheirMaterial() {
    KmipFixture.createAes(client, "@Name=\"master\" @x-owner=\"dba\"");
    assertMaterial("$key", "$first");

    client.play(
        """
        > ReKey ID=$key
        < ReKey ID=$next
        > Locate @Name="master"
        < Locate ID=$next
        > Locate @x-owner="dba"
        < Locate ID=$next ID=$key
        > GetAttributes ID=$key AttributeName="Name" AttributeName="Link"
        < GetAttributes ID=$key @Link{LinkType=ReplacementObjectLink LinkedObjectIdentifier=$next}
        > GetAttributes ID=$next AttributeName="Link"
        < GetAttributes ID=$next @Link{LinkType=ReplacedObjectLink LinkedObjectIdentifier=$key}
        """);
    fixture.admin(
        RotateKeyRequest.newBuilder().setName(KmipFixture.keyName(client, "$key")).build());

    assertMaterial("$key", "$first");
    assertMaterial("$next", "$second");
    client.play("> Locate @Name=\"master\"\n< Locate ID=$next");
  }

  @Test
  void givenNewestOfTwoVersions_whenDestroyed_thenTheOlderOneOutlivesIt() {
    restart(SingleNode.standingAt(Instant.now()));
    KmipFixture.createAes(client, "");
    client.play(
        """
        > ReKey ID=$key
        > Revoke RevocationReason{RevocationReasonCode=Superseded}
        > Destroy
        < ReKey ID=$next
        < Revoke ID=$next
        < Destroy ID=$next
        """);

    fixture.node().pass(Duration.ofDays(8));

    assertMaterial("$key", "$first");
    client.play("> Get ID=$next\n< Get fails ItemNotFound");
  }

  @Test
  void givenDestroyByMistake_whenCanceledWithinSevenDays_thenTheObjectIsBack() {
    restart(SingleNode.standingAt(Instant.now()));
    KmipFixture.createAes(client, "@Name=\"lun-7\"");
    assertMaterial("$key", "$first");
    client.play(
        """
        > Destroy ID=$key
        < Destroy fails PermissionDenied revoked first
        > Revoke ID=$key RevocationReason{RevocationReasonCode=CessationOfOperation}
        < Revoke ID=$key
        > Destroy ID=$key
        < Destroy ID=$key
        > Get ID=$key
        < Get fails ItemNotFound
        > Locate @Name="lun-7"
        < Locate
        """);

    fixture.node().pass(Duration.ofDays(7).minusMinutes(1));
    fixture.admin(
        CancelDestructionRequest.newBuilder().setName(KmipFixture.keyName(client, "$key")).build());

    assertMaterial("$key", "$first");
    client.play("> Locate @Name=\"lun-7\"\n< Locate ID=$key");
  }

  @Test
  void givenNameOfADestroyedObject_whenTakenAndTheDestructionCanceled_thenOnlyTheTakerHasIt() {
    String create =
        """
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
            @CryptographicLength=128 @Name="lun-7"}
        """;
    client.play(create + "< Create ObjectType=SymmetricKey ID=$old");
    client.play(create + "< Create fails InvalidField NAME_TAKEN");
    client.play("> Destroy ID=$old\n< Destroy ID=$old");

    client.play(create + "< Create ObjectType=SymmetricKey ID=$new");
    fixture.admin(
        CancelDestructionRequest.newBuilder().setName(KmipFixture.keyName(client, "$old")).build());

    client.play("> Locate @Name=\"lun-7\"\n< Locate ID=$new");
  }

  @Test
  void givenSuspendedOrCompromisedOrSensitiveKey_whenRead_thenItStaysInTheCluster() {
    KmipFixture.createAes(client, "");
    String name = KmipFixture.keyName(client, "$key");

    fixture.admin(SuspendKeyRequest.newBuilder().setName(name).build());
    client.play(
        """
        > Get ID=$key
        < Get fails PermissionDenied KEY_STATE_FORBIDS
        > GetAttributes ID=$key AttributeName="State"
        < GetAttributes ID=$key @State=Deactivated
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
            @CryptographicLength=128}
        > Revoke RevocationReason{RevocationReasonCode=KeyCompromise}
        > Get
        < Create ObjectType=SymmetricKey ID=$leaked
        < Revoke ID=$leaked
        < Get fails PermissionDenied
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
            @CryptographicLength=128 @Extractable=false}
        > Get
        < Create ObjectType=SymmetricKey ID=$locked
        < Get fails NotExtractable
        """);
  }

  @Test
  void givenObjectOfAnotherNamespace_whenAskedFor_thenItDoesNotExistThere() {
    KmipFixture.createAes(client, "@Name=\"master\"");
    KmipTestClient other = fixture.enroll("other");

    other.play(
        """
        > Get ID="%s"
        < Get fails ItemNotFound
        > Get ID="../../db/keys/x"
        < Get fails ItemNotFound
        > Locate @Name="master"
        < Locate
        """,
        client.variable("$key").asText());
    KmipFixture.createAes(other, "@Name=\"master\"");
  }

  @Test
  void givenCallerWithoutAGrantOrAnUnknownLoss_whenLocating_thenItFailsAndIsNotEmpty() {
    fixture
        .connect("stranger")
        .play("> Locate @Name=\"master\"\n< Locate fails PermissionDenied PERMISSION_DENIED");

    restart(SingleNode.restored(1_000, null));
    client.play("> Locate @Name=\"master\"\n< Locate fails GeneralFailure LOSS_NOT_ACCEPTED");
  }

  @Test
  void givenGroup_whenLocatedInPages_thenTheNewestComesFirstAndDerivedAttributesFilter() {
    for (int i = 1; i <= 4; i++) {
      fixture.node().advance(Duration.ofSeconds(1));
      client.play(
          """
          > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
              @CryptographicLength=%d @ObjectGroup="g" @CryptographicUsageMask=Encrypt|Decrypt}
          < Create ObjectType=SymmetricKey ID=$k%d
          """,
          i % 2 == 0 ? 256 : 128, i);
    }

    client.play(
        """
        > Locate @ObjectGroup="g"
        < Locate ID=$k4 ID=$k3 ID=$k2 ID=$k1
        > Locate MaximumItems=2 OffsetItems=1 @ObjectGroup="g"
        < Locate LocatedItems=4 ID=$k3 ID=$k2
        > Locate @CryptographicLength=128 @CryptographicUsageMask=Encrypt @State=PreActive
        < Locate ID=$k3 ID=$k1
        > Locate @UniqueIdentifier=$k2
        < Locate ID=$k2
        > Locate @x-unknown="1"
        < Locate
        # Several results leave no placeholder.
        > Locate @ObjectGroup="g"
        > Destroy
        < Locate ID=$k4 ID=$k3 ID=$k2 ID=$k1
        < Destroy fails MissingData
        """);
  }

  @Test
  void givenAttributesOfEveryType_whenReadInBothEncodings_thenTheyAreAsTheyCame() {
    KmipFixture.createAes(
        client,
        "@x-text=\"a\" @x-text=\"b\" @x-number=-7 @x-flag=true @x-bytes=#00ff @x-time=60s"
            + " @x-date=2001-02-03T04:05:06Z");

    client.play(
        """
        > GetAttributes ID=$key
        < GetAttributes ID=$key @x-number=-7 @x-flag=true @x-bytes=#00ff @x-time=60s
            @x-date=2001-02-03T04:05:06Z @x-text="a"
            Attribute{AttributeName="x-text" AttributeIndex=1 AttributeValue="b"} ...
        > DeleteAttribute ID=$key AttributeName="x-text"
        < DeleteAttribute ID=$key @x-text="a"
        > AddAttribute ID=$key @State=Active
        < AddAttribute fails PermissionDenied read-only
        version 2.1
        > SetAttribute ID=$key NewAttribute{Description="first"}
        < SetAttribute ID=$key
        > ModifyAttribute ID=$key CurrentAttribute{Description="other"}
            NewAttribute{Description="second"}
        < ModifyAttribute fails AttributeNotFound
        > ModifyAttribute ID=$key NewAttribute{Description="second"}
        < ModifyAttribute ID=$key
        > GetAttributes ID=$key AttributeReference=Description
            AttributeReference{VendorIdentification="x" AttributeName="text"}
        < GetAttributes ID=$key Attributes{Description="second"
            Attribute{VendorIdentification="x" AttributeName="text" AttributeValue="b"}}
        > DeleteAttribute ID=$key AttributeReference=Description
        < DeleteAttribute ID=$key
        version 1.0
        > GetAttributes ID=$key AttributeName="Fresh" AttributeName="Description"
        < GetAttributes ID=$key
        """);
  }

  @Test
  void givenClientsThatChangeOneObjectAtOnce_whenDone_thenNoAttributeIsLost() {
    KmipFixture.createAes(client, "");
    String id = client.variable("$key").asText();
    List<KmipTestClient> clients = Stream.generate(() -> fixture.connect("db")).limit(6).toList();

    for (int i = 0; i < clients.size(); i++) {
      String add = String.format(Locale.ROOT, "AddAttribute ID=\"%s\" @x-host=%d", id, i);
      clients.get(i).write(KmipTestClient.request("1.4", add).encode());
    }

    assertThat(clients)
        .allSatisfy(each -> assertThat(KmipTestClient.messagesIn(each.read())).isEmpty());
    for (int i = 0; i < clients.size(); i++) {
      client.play("> Locate @x-host=" + i + "\n< Locate ID=$key");
    }
  }

  @Test
  void givenTemplate_whenNamedInCreate_thenItsAttributesAreTheDefaults() {
    client.play(
        """
        > Register ObjectType=Template TemplateAttribute{} Template{@Name="disks"
            @CryptographicAlgorithm=AES @CryptographicLength=128 @ObjectGroup="shelf"}
        < Register ID=$template
        > Create ObjectType=SymmetricKey TemplateAttribute{Name="disks" @CryptographicLength=256}
        > GetAttributes AttributeName="Cryptographic Length" AttributeName="Object Group"
        < Create ObjectType=SymmetricKey ID=$key
        < GetAttributes ID=$key @CryptographicLength=256 @ObjectGroup="shelf"
        > Create ObjectType=SymmetricKey TemplateAttribute{Name="tapes"}
        < Create fails ItemNotFound no template
        """);
  }

  @Test
  void givenBatchWithAFailure_whenRun_thenItStopsOrContinuesAndIsNeverUndone() {
    long before = fixture.node().auditSequence();

    client.play(
        """
        > Get ID="missing"
        > RNGRetrieve DataLength=8
        < Get fails ItemNotFound
        header BatchErrorContinuationOption=Continue
        > DeriveKey
        > RNGRetrieve DataLength=8
        < DeriveKey fails OperationNotSupported
        < RNGRetrieve Data=#$random/8
        header BatchErrorContinuationOption=Undo
        > RNGRetrieve DataLength=8
        > RNGRetrieve DataLength=8
        < - fails FeatureNotSupported
        """);

    assertThat(fixture.recordsAfter(before))
        .extracting(record -> record.getOperation())
        .containsExactly("RETRIEVE_KEY_VERSION", "PROTOCOL_CALL", "GENERATE_RANDOM_BYTES");
  }

  @Test
  void givenFieldThatCannotBeHonoured_whenSent_thenTheRequestIsRefused() {
    KmipFixture.createAes(client, "");

    client.play(
        """
        > Get ID=$key KeyWrappingSpecification{}
        < Get fails FeatureNotSupported
        > Get ID=$key KeyFormatType=PKCS_8
        < Get fails KeyFormatTypeNotSupported
        header MaximumResponseSize=128
        > Get ID=$key
        < Get fails ResponseTooLarge
        > Register ObjectType=SymmetricKey TemplateAttribute{} SymmetricKey{KeyBlock{
            KeyFormatType=Raw KeyValue{KeyMaterial=#00000000000000000000000000000000}
            CryptographicAlgorithm=AES CryptographicLength=128}}
        < Register fails InvalidField one byte, repeated
        """);
  }
}
