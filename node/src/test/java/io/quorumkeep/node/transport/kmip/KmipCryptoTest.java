// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cryptographic operations, checked with the JDK's own implementations. */
class KmipCryptoTest extends KmipTestBase {
  private static final byte[] DATA = HexFormat.of().parseHex("00112233");

  private byte[] bytes(String variable) {
    return client.variable(variable).asBytes().toByteArray();
  }

  private void getMaterial(String id, String object, String format) {
    client.play(
        """
        > Get ID=%1$s KeyFormatType=%3$s
        < Get ObjectType=%2$s ID=%1$s %2$s{KeyBlock{KeyValue{KeyMaterial=#$material} ...}}
        """,
        id, object, format);
  }

  @Test
  void givenGcmWithTheServersIv_whenEncrypted_thenAnyImplementationDecryptsIt() throws Exception {
    KmipFixture.createAes(client, "@CryptographicUsageMask=Encrypt|Decrypt");

    client.play(
        """
        > Encrypt ID=$key CryptographicParameters{BlockCipherMode=GCM RandomIV=true} Data=#00112233
            AuthenticatedEncryptionAdditionalData=#aa
        < Encrypt ID=$key Data=#$data/4 IVCounterNonce=#$iv/12 AuthenticatedEncryptionTag=#$tag/16
        > Decrypt ID=$key Data=#$data/4 IVCounterNonce=#$iv/12
            AuthenticatedEncryptionAdditionalData=#aa AuthenticatedEncryptionTag=#$tag/16
        < Decrypt ID=$key Data=#00112233
        > Decrypt ID=$key Data=#$data/4 IVCounterNonce=#$iv/12
            AuthenticatedEncryptionAdditionalData=#ab AuthenticatedEncryptionTag=#$tag/16
        < Decrypt fails CryptographicFailure
        """);

    getMaterial("$key", "SymmetricKey", "Raw");
    Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
    gcm.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(bytes("$material"), "AES"),
        new GCMParameterSpec(128, bytes("$iv/12")));
    gcm.updateAAD(new byte[] {(byte) 0xaa});
    gcm.update(bytes("$data/4"));
    assertThat(gcm.doFinal(bytes("$tag/16"))).isEqualTo(DATA);
  }

  @Test
  void givenCbcOrTheCallersIv_whenEncrypting_thenOnlyTheSettingAllowsItAndTheIvIsAuthenticated() {
    String cbc = "> Encrypt ID=$key CryptographicParameters{BlockCipherMode=CBC} Data=#00112233\n";
    String ownIv = "> Encrypt ID=$key Data=#00112233 IVCounterNonce=#" + "00".repeat(12) + "\n";
    KmipFixture.createAes(client, "");
    client.play(cbc + "< Encrypt fails FeatureNotSupported kmip.opaqueEncryption");
    client.play(ownIv + "< Encrypt fails FeatureNotSupported kmip.opaqueEncryption");

    restart(SingleNode.start(), KmipFixture.Option.OPAQUE_ENCRYPTION);
    KmipFixture.createAes(client, "");

    client.play("version 1.2");
    // Two variables never have the same value, so the same IV gave two ciphertexts.
    client.play(ownIv + "< Encrypt ID=$key Data=#$one\n" + ownIv + "< Encrypt ID=$key Data=#$two");
    client.play(
        cbc
            + """
            < Encrypt ID=$key Data=#$data IVCounterNonce=#$iv/16
            > Decrypt ID=$key CryptographicParameters{BlockCipherMode=CBC} Data=#$data
                IVCounterNonce=#$iv/16
            < Decrypt ID=$key Data=#00112233
            > Decrypt ID=$key CryptographicParameters{BlockCipherMode=CBC} Data=#$data
                IVCounterNonce=#00000000000000000000000000000000
            < Decrypt fails CryptographicFailure
            """);
  }

  @Test
  void givenStateOrMaskThatForbidsAUse_whenUsed_thenItIsRefused() {
    client.play(
        """
        version 2.0
        > Create ObjectType=SymmetricKey Attributes{CryptographicAlgorithm=AES
            CryptographicLength=128 CryptographicUsageMask=Encrypt}
        > Encrypt Data=#00
        < Create ObjectType=SymmetricKey ID=$key
        < Encrypt fails WrongKeyLifecycleState
        > Activate ID=$key
        < Activate ID=$key
        > Encrypt ID=$key Data=#00
        < Encrypt ID=$key Data=#$data IVCounterNonce=#$iv AuthenticatedEncryptionTag=#$tag
        > Decrypt ID=$key Data=#$data IVCounterNonce=#$iv AuthenticatedEncryptionTag=#$tag
        < Decrypt fails IncompatibleCryptographicUsageMask
        > Revoke ID=$key RevocationReason{RevocationReasonCode=Superseded}
        < Revoke ID=$key
        > Encrypt ID=$key Data=#00
        < Encrypt fails WrongKeyLifecycleState
        """);
  }

  private void createPair(String type, String privateMask, String publicMask) {
    fixture.allowRsa2048("db");
    client.play(
        """
        > CreateKeyPair CommonTemplateAttribute{%s @ActivationDate=2020-01-01T00:00:00Z}
            PrivateKeyTemplateAttribute{@CryptographicUsageMask=%s}
            PublicKeyTemplateAttribute{@CryptographicUsageMask=%s}
        < CreateKeyPair PrivateKeyUniqueIdentifier=$private PublicKeyUniqueIdentifier=$public
        """,
        type, privateMask, publicMask);
    getMaterial("$public", "PublicKey", "X_509");
  }

  private PublicKey publicKey(String algorithm) throws GeneralSecurityException {
    return KeyFactory.getInstance(algorithm)
        .generatePublic(new X509EncodedKeySpec(bytes("$material")));
  }

  @ParameterizedTest
  @CsvSource({
    "EC, 256, HashingAlgorithm=SHA_256, SHA256withECDSA",
    "EC, 256, '', SHA256withECDSA",
    "RSA, 2048, PaddingMethod=PSS HashingAlgorithm=SHA_256 MaskGeneratorHashingAlgorithm=SHA_256,"
        + " RSASSA-PSS"
  })
  @Tag("slow")
  void givenKeyPair_whenItSigns_thenTheJdkAndTheClusterAgree(
      String algorithm, int bits, String parameters, String scheme) throws Exception {
    createPair(
        "@CryptographicAlgorithm=" + algorithm + " @CryptographicLength=" + bits, "Sign", "Verify");

    client.play(
        """
        > Sign ID=$private CryptographicParameters{%1$s} Data=#00112233
        < Sign ID=$private SignatureData=#$signature
        > SignatureVerify ID=$public CryptographicParameters{%1$s} Data=#00112233
            SignatureData=#$signature
        < SignatureVerify ID=$public ValidityIndicator=Valid
        > SignatureVerify ID=$public CryptographicParameters{%1$s} Data=#00
            SignatureData=#$signature
        < SignatureVerify ID=$public ValidityIndicator=Invalid
        > Sign ID=$public Data=#00
        < Sign fails PermissionDenied
        > Sign ID=$private CryptographicParameters{HashingAlgorithm=SHA_1} Data=#00
        < Sign fails FeatureNotSupported
        """,
        parameters);

    Signature verifier = Signature.getInstance(scheme);
    if (algorithm.equals("RSA")) {
      verifier.setParameter(
          new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
    }
    verifier.initVerify(publicKey(algorithm));
    verifier.update(DATA);
    assertThat(verifier.verify(bytes("$signature"))).isTrue();
  }

  @Test
  void givenRsaPair_whenTheJdkOrTheClusterEncrypts_thenTheClusterDecrypts() throws Exception {
    createPair("@CryptographicAlgorithm=RSA @CryptographicLength=2048", "Decrypt", "Encrypt");
    Cipher oaep = Cipher.getInstance("RSA/ECB/OAEPPadding");
    oaep.init(
        Cipher.ENCRYPT_MODE,
        publicKey("RSA"),
        new OAEPParameterSpec(
            "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));

    client.play(
        """
        > Decrypt ID=$private Data=#%s
        < Decrypt ID=$private Data=#00112233
        > Encrypt ID=$public Data=#00112233
        < Encrypt ID=$public Data=#$data/256
        > Decrypt ID=$private Data=#$data/256
        < Decrypt ID=$private Data=#00112233
        """,
        HexFormat.of().formatHex(oaep.doFinal(DATA)));
  }

  @Test
  void givenRegisteredHmacKey_whenItComputesAMac_thenTheJdkComputesTheSame() throws Exception {
    String key = "0123456789abcdef".repeat(5);
    Mac hmac = Mac.getInstance("HmacSHA256");
    hmac.init(new SecretKeySpec(HexFormat.of().parseHex(key), "HmacSHA256"));

    client.play(
        """
        > Register ObjectType=SymmetricKey TemplateAttribute{@ActivationDate=2020-01-01T00:00:00Z}
            SymmetricKey{KeyBlock{KeyFormatType=Raw KeyValue{KeyMaterial=#%1$s}
            CryptographicAlgorithm=HMAC_SHA256 CryptographicLength=320}}
        > MAC Data=#00112233
        > MACVerify Data=#00112233 MACData=#%2$s
        > MACVerify Data=#00 MACData=#%2$s
        < Register ID=$key
        < MAC ID=$key MACData=#%2$s
        < MACVerify ID=$key ValidityIndicator=Valid
        < MACVerify ID=$key ValidityIndicator=Invalid
        """,
        key, HexFormat.of().formatHex(hmac.doFinal(DATA)));
  }
}
