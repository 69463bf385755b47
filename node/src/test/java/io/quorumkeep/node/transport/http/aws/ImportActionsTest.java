// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyTraits;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotationPolicy;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys of the origin EXTERNAL use imported material, and no other. */
@Tag("slow")
class ImportActionsTest {
  private static final String KEY = "{'KeyId':'%s'}";
  private static final String PARAMETERS =
      "{'KeyId':'%s','WrappingAlgorithm':'%s','WrappingKeySpec':'RSA_3072'}";
  private static final String IMPORT =
      "{'KeyId':'%s','ImportToken':%s,'EncryptedKeyMaterial':'%s',"
          + "'ExpirationModel':'KEY_MATERIAL_DOES_NOT_EXPIRE'}";
  private static final byte[] SECRET = KmsUser.bytes("0123456789abcdefghijklmnopqrstuv");

  private static HttpFixture plane;
  private static KmsUser admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    plane = HttpFixture.of(SingleNode.start(), directory);
    admin = KmsUser.of(plane, "admin");
  }

  @AfterAll
  static void stop() {
    plane.close();
  }

  private static byte[] encrypt(JsonNode parameters, byte[] secret)
      throws GeneralSecurityException, IOException {
    Cipher rsa = Cipher.getInstance("RSA/ECB/OAEPPadding");
    rsa.init(
        Cipher.ENCRYPT_MODE,
        KeyFactory.getInstance("RSA")
            .generatePublic(new X509EncodedKeySpec(parameters.get("PublicKey").binaryValue())),
        new OAEPParameterSpec(
            "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
    return rsa.doFinal(secret);
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static String wrappingKey(JsonNode parameters) throws IOException {
    ByteString token = ByteString.copyFrom(parameters.get("ImportToken").binaryValue());
    return "namespaces/pay/keys/import-" + token.toStringUtf8().split(" ", -1)[1];
  }

  private static Key read(KmsUser user, String name) {
    return user.asAdmin(GetKeyRequest.newBuilder().setName(name), GetKeyResponse.class).getKey();
  }

  private static String state(String key) {
    return admin.ask("DescribeKey", KEY, key).at("/KeyMetadata/KeyState").asText();
  }

  @Test
  void givenAnExternalKey_whenMaterialIsImported_thenOnlyThatIsEverUsed() throws Exception {
    String spec = "{'Origin':'EXTERNAL','KeySpec':'HMAC_256','KeyUsage':'GENERATE_VERIFY_MAC'}";
    String key = admin.createKey(spec);
    String mac = "{'KeyId':'%s','Message':'aGk=','MacAlgorithm':'HMAC_SHA_256'}";
    assertThat(state(key)).isEqualTo("PendingImport");
    assertThat(
            List.of(admin.refusal("GenerateMac", mac, key), admin.refusal("EnableKey", KEY, key)))
        .containsOnly("KMSInvalidStateException");
    JsonNode parameters =
        admin.ask("GetParametersForImport", PARAMETERS, key, "RSAES_OAEP_SHA_256");
    JsonNode token = parameters.get("ImportToken");
    byte[] wrapped = encrypt(parameters, SECRET);
    assertThat(
            List.of(
                admin.refusal("ImportKeyMaterial", IMPORT, admin.createKey(spec), token, "aGk="),
                admin.refusal("ImportKeyMaterial", IMPORT, key, token, base64(new byte[384])),
                admin.refusal(
                    "ImportKeyMaterial",
                    IMPORT,
                    key,
                    token,
                    base64(encrypt(parameters, new byte[3])))))
        .containsExactly(
            "InvalidImportTokenException",
            "InvalidCiphertextException",
            "IncorrectKeyMaterialException");
    String wrappingKey = wrappingKey(parameters);
    DecryptRequest.Builder open =
        DecryptRequest.newBuilder()
            .setName(wrappingKey)
            .setCiphertext(ByteString.copyFrom(wrapped));
    assertThatThrownBy(() -> admin.asAdmin(open)).hasMessageContaining("usages do not allow");

    admin.ask("ImportKeyMaterial", IMPORT, key, token, base64(wrapped));

    Mac java = Mac.getInstance("HmacSHA256");
    java.init(new SecretKeySpec(SECRET, "HmacSHA256"));
    assertThat(admin.ask("GenerateMac", mac, key).get("Mac").binaryValue())
        .isEqualTo(java.doFinal(KmsUser.bytes("hi")));
    assertThat(state(key)).isEqualTo("Enabled");
    assertThat(state(wrappingKey.replace("namespaces/pay/keys/", ""))).isEqualTo("PendingDeletion");
    assertThat(admin.ask("ListKeys", "{}").toString()).doesNotContain("import-");
    assertThat(admin.ask("ListKeyRotations", KEY, key).get("Rotations")).isEmpty();
    assertThat(admin.refusal("ImportKeyMaterial", IMPORT, key, token, base64(wrapped)))
        .isEqualTo("KMSInvalidStateException");
  }

  @Test
  void givenAPrivateKey_whenImportedWithAesKeyWrap_thenItsPublicKeyIsServed() throws Exception {
    String key =
        admin.createKey(
            "{'Origin':'EXTERNAL','KeySpec':'ECC_NIST_P256','KeyUsage':'KEY_AGREEMENT'}");
    assertThat(admin.refusal("GetPublicKey", KEY, key)).isEqualTo("KMSInvalidStateException");
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    KeyPair pair = generator.generateKeyPair();
    JsonNode parameters =
        admin.ask("GetParametersForImport", PARAMETERS, key, "RSA_AES_KEY_WRAP_SHA_256");
    Cipher aes = Cipher.getInstance("AES/KWP/NoPadding");
    aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(SECRET, "AES"));
    ByteString wrapped =
        ByteString.copyFrom(encrypt(parameters, SECRET))
            .concat(ByteString.copyFrom(aes.doFinal(pair.getPrivate().getEncoded())));

    admin.ask(
        "ImportKeyMaterial",
        IMPORT,
        key,
        parameters.get("ImportToken"),
        base64(wrapped.toByteArray()));

    JsonNode served = admin.ask("GetPublicKey", KEY, key).get("PublicKey");
    assertThat(served.binaryValue()).isEqualTo(pair.getPublic().getEncoded());
    String agree = "{'KeyId':'%s','KeyAgreementAlgorithm':'ECDH','PublicKey':%s}";
    assertThat(admin.ask("DeriveSharedSecret", agree, key, served).get("KeyOrigin").asText())
        .isEqualTo("EXTERNAL");
  }

  @Test
  void givenAKeyPendingImport_whenAskedThroughTheNativeApi_thenNoGeneratedMaterialIsUsed() {
    String name = "namespaces/pay/keys/empty";
    RotationPolicy daily =
        RotationPolicy.newBuilder().setPeriod(Duration.newBuilder().setSeconds(86_400)).build();
    CreateKeyRequest.Builder create =
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/pay")
            .setKeyId("empty")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
            .setTraits(KeyTraits.newBuilder().setExternal(true));
    admin.asAdmin(create);

    assertThat(
            List.of(
                EncryptRequest.newBuilder()
                    .setName(name)
                    .setPlaintext(ByteString.copyFromUtf8("hi")),
                RetrieveKeyRequest.newBuilder().setName(name)))
        .allSatisfy(use ->
            assertThatThrownBy(() -> admin.asAdmin(use))
                .hasMessageContaining("no material has been imported"));
    assertThat(
            List.of(
                create.setKeyId("rotating").setRotationPolicy(daily),
                RotateKeyRequest.newBuilder().setName(name),
                UpdateKeyRequest.newBuilder()
                    .setKey(Key.newBuilder().setName(name).setRotationPolicy(daily))
                    .setUpdateMask(FieldMask.newBuilder().addPaths("rotation_policy"))))
        .allSatisfy(change ->
            assertThatThrownBy(() -> admin.asAdmin(change))
                .hasMessageContaining("rotates only with imported material"));
  }

  /** A backup that is two years old skips more than a million numbers. */
  @Test
  void givenAKeyPendingImportInABackup_whenRestored_thenItsMaterialIsImportedAfterTheGap(
      @TempDir Path directory) throws Exception {
    try (HttpFixture restored = HttpFixture.of(SingleNode.restored(1_200_000, 0L), directory)) {
      KmsUser user = KmsUser.of(restored, "admin");
      String key = user.createKey("{'Origin':'EXTERNAL'}");
      restored.node().advance(ChronoUnit.MINUTES.getDuration());
      JsonNode parameters =
          user.ask("GetParametersForImport", PARAMETERS, key, "RSAES_OAEP_SHA_256");
      JsonNode token = parameters.get("ImportToken");
      String wrapped = base64(encrypt(parameters, SECRET));

      user.ask("ImportKeyMaterial", IMPORT, key, token, wrapped);

      assertThat(read(user, "namespaces/pay/keys/" + key).getCurrentVersion()).isEqualTo(1_200_002);
      user.ask("Encrypt", "{'KeyId':'%s','Plaintext':'aGk='}", key);
      assertThat(user.refusal("ImportKeyMaterial", IMPORT, key, token, wrapped))
          .isEqualTo("KMSInvalidStateException");
    }
  }

  @Test
  void givenAnAbandonedImport_whenItsWrappingKeyExpires_thenThatIsDestroyed(@TempDir Path directory)
      throws IOException {
    try (HttpFixture own = HttpFixture.of(SingleNode.standingAt(Instant.now()), directory)) {
      KmsUser user = KmsUser.of(own, "admin");
      String key = user.createKey("{'Origin':'EXTERNAL'}");
      String wrappingKey =
          wrappingKey(user.ask("GetParametersForImport", PARAMETERS, key, "RSAES_OAEP_SHA_256"));

      own.node().pass(ChronoUnit.DAYS.getDuration());
      assertThat(read(user, wrappingKey).hasScheduledDestructionTime()).isTrue();
      own.node().pass(ChronoUnit.WEEKS.getDuration());

      assertThat(read(user, wrappingKey).getState()).isEqualTo(KeyState.KEY_STATE_DESTROYED);
    }
  }
}
