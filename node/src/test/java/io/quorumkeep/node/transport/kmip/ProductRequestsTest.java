// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import java.util.Locale;
import org.junit.jupiter.api.Test;

/** The requests of products that cannot run here, rebuilt from their traces and their sources. */
class ProductRequestsTest extends KmipTestBase {
  private static final String MATERIAL = "7c".repeat(8) + "0123456789abcdef".repeat(3);

  @Test
  void givenVcenter_whenItAddsAKeyProviderAndEncryptsAVm_thenItGetsAKeyThatItNeverActivated() {
    client.play(
        """
        version 1.1
        > DiscoverVersions ProtocolVersion{ProtocolVersionMajor=1 ProtocolVersionMinor=1}
            ProtocolVersion{ProtocolVersionMajor=1 ProtocolVersionMinor=0}
        < DiscoverVersions ProtocolVersion{ProtocolVersionMajor=1 ProtocolVersionMinor=1}
            ProtocolVersion{ProtocolVersionMajor=1 ProtocolVersionMinor=0}
        > Query QueryFunction=QueryOperations QueryFunction=QueryObjects
            QueryFunction=QueryServerInformation
        < Query Operation=Create Operation=Get Operation=AddAttribute Operation=GetAttributes
            ObjectType=SymmetricKey VendorIdentification="Quorumkeep" ...
        > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
            @CryptographicLength=256 @CryptographicUsageMask=Encrypt|Decrypt}
        < Create ObjectType=SymmetricKey ID=$key
        > AddAttribute ID=$key @x-Product_Version="8.0.3 build-1"
        > AddAttribute ID=$key @x-Vendor="VMware, Inc."
        > AddAttribute ID=$key @x-Product="VMware vSphere"
        < AddAttribute ID=$key @x-Product_Version="8.0.3 build-1"
        < AddAttribute ID=$key @x-Vendor="VMware, Inc."
        < AddAttribute ID=$key @x-Product="VMware vSphere"
        > GetAttributes ID=$key
        < GetAttributes ID=$key @x-Vendor="VMware, Inc." @State=PreActive
            @CryptographicLength=256 ...
        > Get ID=$key
        < Get ObjectType=SymmetricKey ID=$key SymmetricKey{KeyBlock{KeyFormatType=Raw
            KeyValue{KeyMaterial=#$material/32} CryptographicAlgorithm=AES CryptographicLength=256}}
        """);
  }

  @Test
  void givenSynology_whenItStoresAndRenamesAVolumeKey_thenItFindsItOnlyByTheNewName() {
    client.play(
        """
        version 1.2
        > Register ObjectType=SecretData TemplateAttribute{@CryptographicUsageMask=Verify
            @OperationPolicyName="default" @Name="%1$s"} %3$s
        < Register ID=$key
        > ModifyAttribute ID=$key @Name="%2$s"
        < ModifyAttribute ID=$key @Name="%2$s"
        > Locate @Name="%1$s"
        < Locate
        > Locate @Name="%2$s"
        < Locate ID=$key
        > Activate ID=$key
        < Activate ID=$key
        > Get ID=$key
        < Get ObjectType=SecretData ID=$key %3$s
        """,
        "a1".repeat(64),
        "b2".repeat(64),
        "SecretData{SecretDataType=Password KeyBlock{KeyFormatType=Opaque"
            + (" KeyValue{KeyMaterial=#" + MATERIAL + "}}}"));
  }

  @Test
  void givenPgTde_whenItRegistersAKeyTwice_thenOneObjectHasTheNameAndIsReadInAnotherVersion() {
    client.play(
        """
        version 1.4
        header MaximumResponseSize=8192
        > Register %1$s %2$s
        < Register ID=$key
        > Register %1$s %2$s
        < Register fails InvalidField NAME_TAKEN
        version 1.0
        header MaximumResponseSize=8192
        > Locate MaximumItems=16 @ObjectType=SymmetricKey @Name="principal-key"
        < Locate ID=$key
        header MaximumResponseSize=8192
        > Get ID=$key
        < Get ObjectType=SymmetricKey ID=$key %2$s
        """,
        "ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES"
            + " @CryptographicLength=256 @CryptographicUsageMask=Encrypt|Decrypt"
            + " @Name=\"principal-key\"}",
        symmetricKey("Raw"));
  }

  @Test
  void givenRook_whenItStoresThePassphraseOfAnOsd_thenItGetsItBackUntilItDestroysIt() {
    client.play(
        """
        > DiscoverVersions ProtocolVersion{ProtocolVersionMajor=1 ProtocolVersionMinor=4}
        < DiscoverVersions ProtocolVersion{ProtocolVersionMajor=1 ProtocolVersionMinor=4}
        > Register ObjectType=SymmetricKey TemplateAttribute{@CryptographicUsageMask=Export} %1$s
        < Register ID=$key
        > Get ID=$key
        < Get ObjectType=SymmetricKey ID=$key %1$s
        > Destroy ID=$key
        < Destroy ID=$key
        > Get ID=$key
        < Get fails ItemNotFound
        """,
        symmetricKey("Opaque"));
  }

  @Test
  void givenPasswordInTheHeaderAndAFilterInATemplate_whenLocating_thenTheCertificateCounts() {
    KmipFixture.createAes(client, "@Name=\"tunnel\"");

    client.play(
        """
        version 1.0
        header Authentication{Credential{CredentialType=UsernameAndPassword
            CredentialValue{Username="firewall" Password="unused"}}}
        > Locate TemplateAttribute{@Name="tunnel"}
        < Locate ID=$key
        """);
  }

  private static String symmetricKey(String format) {
    return String.format(
            Locale.ROOT,
            "SymmetricKey{KeyBlock{KeyFormatType=%s KeyValue{KeyMaterial=#%s}",
            format,
            MATERIAL)
        + " CryptographicAlgorithm=AES CryptographicLength=256}}";
  }
}
