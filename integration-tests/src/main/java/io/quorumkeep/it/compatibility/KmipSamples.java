// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import io.quorumkeep.node.transport.kmip.KmipTestClient;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import java.util.HexFormat;
import java.util.List;

/**
 * Creates and registers KMIP objects of every type, and records how to find, read and use them. The
 * node must have {@code kmip.opaqueEncryption}.
 */
final class KmipSamples {
  private static final String DATA = "0011223344556677";

  /** Attributes have another encoding from 2.0 on. */
  private static final List<String> VERSIONS = List.of("1.4", "2.1");

  private static final String CREATED =
      """
      > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
          @CryptographicLength=256 @CryptographicUsageMask=Encrypt|Decrypt @Name="master"
          @ActivationDate=2020-01-01T00:00:00Z @ObjectGroup="shelf" @x-text="Zoë" @x-text="b"
          @x-number=-7 @x-flag=true @x-bytes=#00ff @x-time=60s @x-date=2001-02-03T04:05:06Z}
      < Create ObjectType=SymmetricKey ID=$key
      > Encrypt ID=$key CryptographicParameters{BlockCipherMode=GCM RandomIV=true} Data=#DATA
          AuthenticatedEncryptionAdditionalData=#aa
      < Encrypt ID=$key Data=#$gcm IVCounterNonce=#$nonce AuthenticatedEncryptionTag=#$tag
      > Encrypt ID=$key CryptographicParameters{BlockCipherMode=CBC} Data=#DATA
      < Encrypt ID=$key Data=#$opaque IVCounterNonce=#$iv
      > ReKey ID=$key
      < ReKey ID=$next
      > CreateKeyPair CommonTemplateAttribute{@CryptographicAlgorithm=EC @CryptographicLength=256
          @ActivationDate=2020-01-01T00:00:00Z}
          PrivateKeyTemplateAttribute{@CryptographicUsageMask=Sign @Name="signer"}
          PublicKeyTemplateAttribute{@CryptographicUsageMask=Verify @Name="verifier"}
      < CreateKeyPair PrivateKeyUniqueIdentifier=$private PublicKeyUniqueIdentifier=$public
      > Sign ID=$private Data=#DATA
      < Sign ID=$private SignatureData=#$signature
      > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
          @CryptographicLength=128 @CryptographicUsageMask=Encrypt @ObjectGroup="shelf"}
      < Create ObjectType=SymmetricKey ID=$preActive
      > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
          @CryptographicLength=128 @ActivationDate=2020-01-01T00:00:00Z}
      > Revoke RevocationReason{RevocationReasonCode=Superseded RevocationMessage="replaced"}
      < Create ObjectType=SymmetricKey ID=$revoked
      < Revoke ID=$revoked
      > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
          @CryptographicLength=128 @Extractable=false}
      < Create ObjectType=SymmetricKey ID=$locked
      > Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES
          @CryptographicLength=128}
      > Destroy
      < Create ObjectType=SymmetricKey ID=$destroyed
      < Destroy ID=$destroyed
      """;

  private static final String REGISTERED =
      """
      > Register ObjectType=SymmetricKey TemplateAttribute{@ActivationDate=2020-01-01T00:00:00Z}
          SymmetricKey{KeyBlock{KeyFormatType=Raw KeyValue{KeyMaterial=#DATADATADATADATA}
          CryptographicAlgorithm=HMAC_SHA256 CryptographicLength=256}}
      < Register ID=$hmac
      > Register ObjectType=SecretData TemplateAttribute{@Name="volume"}
          SecretData{SecretDataType=Password KeyBlock{KeyFormatType=Opaque
          KeyValue{KeyMaterial=#DATA}}}
      < Register ID=$secret
      > Register ObjectType=OpaqueObject TemplateAttribute{}
          OpaqueObject{OpaqueDataType=0x80000001 OpaqueDataValue=#DATA}
      < Register ID=$blob
      > Register ObjectType=Certificate TemplateAttribute{}
          Certificate{CertificateType=X_509 CertificateValue=#DER}
      < Register ID=$certificate
      > Register ObjectType=Template TemplateAttribute{} Template{@Name="disks"
          @CryptographicAlgorithm=AES @CryptographicLength=128}
      < Register ID=$template
      """;

  private final KmipTestClient client;
  private final RecordedKmipCalls calls;

  KmipSamples(KmipTestClient client, RecordedKmipCalls calls) {
    this.client = client;
    this.calls = calls;
  }

  /**
   * Makes the objects, and records the calls.
   *
   * @param certificate any X.509 certificate in DER
   */
  void make(byte[] certificate) {
    client.play(
        (CREATED + REGISTERED)
            .replace("DATA", DATA)
            .replace("#DER", "#" + HexFormat.of().formatHex(certificate)));
    uses();
    calls.keep("1.4", "Get " + id("$template"));
    for (String version : VERSIONS) {
      calls.expectRefusal(version, "Get " + id("$locked"));
      calls.expectRefusal(version, "Get " + id("$destroyed"));
      calls.expectRefusal(version, "Encrypt " + id("$preActive") + " Data=#00");
      for (String object :
          "$key $next $private $public $preActive $revoked $hmac $secret $blob $certificate"
              .split(" ", -1)) {
        calls.keep(version, "Get " + id(object));
        calls.keep(version, "GetAttributes " + id(object));
      }
    }
    for (String filter :
        List.of(
            "@Name=\"master\"", "@Name=\"verifier\"", "@ObjectGroup=\"shelf\"", "@x-number=-7")) {
      if (calls.keep("1.4", "Locate " + filter).all(Tag.UNIQUE_IDENTIFIER).isEmpty()) {
        throw new IllegalStateException("no object has " + filter);
      }
    }
  }

  private void uses() {
    decrypt(
        ("Data=" + hex("$gcm") + " IVCounterNonce=" + hex("$nonce"))
            + " AuthenticatedEncryptionAdditionalData=#aa"
            + (" AuthenticatedEncryptionTag=" + hex("$tag")));
    decrypt(
        "CryptographicParameters{BlockCipherMode=CBC}"
            + (" Data=" + hex("$opaque") + " IVCounterNonce=" + hex("$iv")));
    calls.keep("1.4", "MAC " + id("$hmac") + " Data=#" + DATA);
    String verify =
        "SignatureVerify "
            + id("$public")
            + " Data=#"
            + DATA
            + " SignatureData="
            + hex("$signature");
    client.play("> " + verify + "\n< SignatureVerify ID=$public ValidityIndicator=Valid");
    calls.keep("1.4", verify);
  }

  private void decrypt(String fields) {
    String request = "Decrypt " + id("$key") + " " + fields;
    client.play("> " + request + "\n< Decrypt ID=$key Data=#" + DATA);
    calls.keep("1.4", request);
  }

  private String id(String variable) {
    return "ID=\"" + client.variable(variable).asText() + "\"";
  }

  private String hex(String variable) {
    return "#" + HexFormat.of().formatHex(client.variable(variable).asBytes().toByteArray());
  }
}
