// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.KeyTransport;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Versions whose material came from Vault, and what Vault made with it. */
class ImportedVersionsTest {
  private static final String HELLO = "aGVsbG8=";
  private static final String TENANT = "dGVuYW50";
  private static final String PAIR = "namespaces/t/keys/import";
  private static final String FORGED = "400 cipher: message authentication failed";
  private static final String MATERIAL = "lu7rt6Y1DiM+24tR29PdfFyUVE59xnlbWFDFd3d7OSc=";
  private static final String SECOND_ROW = "hPh4gLD+m6dmJPQejcLedIa92HItl8Q+UHHRUMQc/zWfRiWFasM=";

  private static HttpFixture http;
  private static VaultCaller admin;
  private static byte[] publicKey;

  @BeforeAll
  static void start(@TempDir Path directory) {
    http = HttpFixture.of(SingleNode.standingAt(Instant.parse("2030-01-01T00:00:00Z")), directory);
    admin = VaultCaller.admin(http);
    admin.gateway(key("import", "X25519").addUsages(KeyUsage.KEY_USAGE_DECRYPT).build());
    publicKey =
        admin.gateway(
            GetPublicKeyRequest.newBuilder().setName(PAIR).build(),
            (GetPublicKeyResponse found) -> found.getPublicKey().toByteArray());
  }

  @AfterAll
  static void stop() {
    http.close();
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvFileSource(resources = "/vault/made-by-vault.csv")
  void givenKeyOfVault_whenImported_thenWhatVaultMadeHolds(
      String algorithm,
      String traits,
      String material,
      String macSecret,
      String made,
      String hmac) {
    String id = algorithm.toLowerCase(Locale.ROOT) + "-" + traits;
    String context = "'context':'" + (traits.equals("plain") ? "" : TENANT) + "'}";
    CreateKeyRequest.Builder key = key(id, algorithm);
    key.getTraitsBuilder()
        .setMacSecret(true)
        .setDerived(!traits.equals("plain"))
        .setConvergent(traits.equals("convergent"));

    admin.gateway(key.setSealedMaterial(seal(key, 1, material, macSecret)).build());

    assertThat(admin.write("t/hmac/" + id, "{'input':'" + HELLO + "'}").data("hmac"))
        .isEqualTo(hmac);
    if (algorithm.equals("ED25519")) {
      String input = "{'input':'" + HELLO + "',";
      assertThat(admin.write("t/sign/" + id, input + context).data("signature")).isEqualTo(made);
      assertThat(
              admin
                  .write("t/verify/" + id, input + "'signature':'" + made + "'," + context)
                  .data("valid"))
          .isEqualTo("true");
      return;
    }
    String old = "{'ciphertext':'" + made + "'," + context;
    String rewrapped = admin.write("t/rewrap/" + id, old).data("ciphertext");
    for (String each : List.of(made, made, rewrapped)) {
      assertThat(
              admin
                  .write("t/decrypt/" + id, "{'ciphertext':'" + each + "'," + context)
                  .data("plaintext"))
          .isEqualTo(HELLO);
    }
    assertThat(rewrapped.equals(made)).isEqualTo(traits.equals("convergent"));
  }

  @Test
  void givenManySkippedNumbers_whenAllVersionsAreExported_thenOnlyVersionsCount() {
    CreateKeyRequest.Builder key = key("far", "AES_256").setFirstVersion(5_000);
    admin.gateway(key.setSealedMaterial(seal(key, 5_000, MATERIAL, "")).build());
    admin.gateway(rotation(key, 5_001).build());

    assertThat(admin.read("t/export/encryption-key/far").at("data.keys").fields())
        .containsOnlyKeys("5000", "5001");
  }

  @Test
  void givenTrimmedKey_whenItsVersionsAreImported_thenTheyKeepTheirNumbersAndCanBeDestroyed() {
    CreateKeyRequest.Builder key = key("late", "AES_256").setFirstVersion(20);
    admin.gateway(key.setSealedMaterial(seal(key, 20, MATERIAL, "")).build());
    RotateKeyRequest next = rotation(key, 21).setRequestId(UUID.randomUUID().toString()).build();
    RotateKeyRequest retry =
        next.toBuilder()
            .setSealedMaterial(ByteString.copyFrom(next.getSealedMaterial().toByteArray()))
            .build();

    admin.gateway(next);
    admin.gateway(retry);

    assertThat(admin.read("t/keys/late").at("data.keys").fields()).containsOnlyKeys("20", "21");
    assertThat(admin.read("t/keys/late").at("warnings").isPresent()).isFalse();
    assertThat(decrypt("late", 21, SECOND_ROW).data("plaintext")).isEqualTo("c2Vjb25kIHJvdw==");
    assertThatThrownBy(() -> admin.gateway(rotation(key, 23).build()))
        .hasMessageContaining("the next version is 22");
    assertThatThrownBy(() -> admin.gateway(rotation(key, 21).setImportedVersion(22).build()))
        .hasMessageContaining("another version");
    String name = "namespaces/t/keys/late";
    admin.gateway(ScheduleDestructionRequest.newBuilder().setName(name).build());
    http.node().pass(Duration.ofDays(31));
    assertThat(
            admin.gateway(
                GetKeyRequest.newBuilder().setName(name).build(),
                (GetKeyResponse found) -> found.getKey().getState()))
        .isEqualTo(KeyState.KEY_STATE_DESTROYED);
  }

  @Test
  void givenOldAndNewCiphertexts_whenDecrypted_thenTheTrailCountsOnlyTheOldOnes() {
    imported("counted", false);
    String old = "{'ciphertext':'vault:v1:" + SECOND_ROW + "'}";
    String fresh =
        "{'ciphertext':'" + admin.write("t/rewrap/counted", old).data("ciphertext") + "'}";
    long before = http.node().auditSequence();

    assertThat(
            admin
                .write(
                    "t/decrypt/counted",
                    "{'batch_input':[" + String.join(",", old, fresh, old) + "]}")
                .code())
        .isEqualTo(200);

    assertThat(
            LongStream.rangeClosed(before + 1, http.node().auditSequence())
                .mapToObj(sequence -> AuditRows.find(http.node().store(), sequence)))
        .extracting((AuditRecord record) ->
            record.detail("ciphertext_format") + " " + record.detail("operations"))
        .containsExactly("vault 2", " ");
  }

  @Test
  void givenCiphertextWithItsHeaderAsAssociatedData_whenGivenAsOneOfVault_thenItIsRefused() {
    imported("downgraded", false);
    String made =
        admin.write("t/encrypt/downgraded", "{'plaintext':'" + HELLO + "'}").data("ciphertext");
    byte[] bytes = Base64.getDecoder().decode(made.substring("vault:v1:".length()));
    int body = bytes.length - 12 - 5 - 16;

    VaultCaller.Reply reply =
        admin.write(
            "t/decrypt/downgraded",
            "{'ciphertext':'vault:v1:"
                + base64(bytes, body, bytes.length)
                + "','associated_data':'"
                + base64(bytes, 0, body)
                + "'}");

    assertThat(reply.error()).isEqualTo(FORGED);
  }

  @Test
  void givenGeneratedVersion_whenGivenVaultsFormatUnderItsMaterial_thenItIsRefused() {
    admin.write("t/keys/native", "{'exportable':true}");
    byte[] material =
        Base64.getDecoder().decode(admin.read("t/export/encryption-key/native").data("keys.1"));
    byte[] sealed = AesGcm.seal(material, new byte[12], new byte[0], new byte[5]);
    byte[] foreign = ByteBuffer.allocate(12 + sealed.length).put(12, sealed).array();

    assertThat(decrypt("native", 1, base64(foreign, 0, foreign.length)).error()).isEqualTo(FORGED);
  }

  @Test
  void givenCompactKey_whenItEncrypts_thenCiphertextsAreAsLongAsVaultsBeforeAndAfterRotation() {
    imported("compact", true);
    for (int version = 1; version <= 2; version++) {
      String made =
          admin.write("t/encrypt/compact", "{'plaintext':'c2Vjb25kIHJvdw=='}").data("ciphertext");
      assertThat(made).startsWith("vault:v" + version).hasSameSizeAs("vault:v1:" + SECOND_ROW);
      assertThat(decrypt("compact", version, made.substring(9)).data("plaintext"))
          .isEqualTo("c2Vjb25kIHJvdw==");
      admin.write("t/keys/compact/rotate", "");
    }
    ByteString whole =
        admin.gateway(
            EncryptRequest.newBuilder().setName("namespaces/t/keys/compact").build(),
            EncryptResponse::getCiphertext);
    assertThat(
            admin.gateway(
                DecryptRequest.newBuilder().setCiphertext(whole).build(), DecryptResponse::getName))
        .endsWith("/versions/3");
  }

  @Test
  void givenGrantOnFields_whenAnUnboundContextMeetsIt_thenAnOldCiphertextStaysClosed() {
    imported("fields", false);
    CreateGrantRequest.Builder grant =
        CreateGrantRequest.newBuilder()
            .setGrantId("fields")
            .setPrincipal("spiffe://quorumkeep.test/app")
            .setResource("namespaces/t/keys/fields")
            .setEffect(Effect.EFFECT_ALLOW)
            .addPermissions(io.quorumkeep.v1.Permission.PERMISSION_DECRYPT);
    grant.getConditionsBuilder().addAssociatedData("tenant=b");
    admin.gateway(grant.build());

    VaultCaller.Reply reply =
        new VaultCaller(http, "app", "")
            .write(
                "t/decrypt/fields",
                "{'ciphertext':'vault:v1:" + SECOND_ROW + "','context':'dGVuYW50PWI='}");

    assertThat(reply.error()).contains("cannot meet a grant's conditions");
  }

  @Test
  void givenImportedConvergentVersion_whenItEncryptsWithAssociatedData_thenNoNonceIsReused() {
    CreateKeyRequest.Builder key = key("nonce", "AES_256");
    key.getTraitsBuilder().setDerived(true).setConvergent(true);
    admin.gateway(key.setSealedMaterial(seal(key, 1, MATERIAL, "")).build());

    assertThat(
            admin
                .write(
                    "t/encrypt/nonce", "{'plaintext':'','context':'YQ==','associated_data':'YQ=='}")
                .error())
        .contains("rotate the key first");
  }

  private static void imported(String id, boolean isCompact) {
    CreateKeyRequest.Builder key = key(id, "AES_256").setCompactCiphertexts(isCompact);
    admin.gateway(key.setSealedMaterial(seal(key, 1, MATERIAL, "")).build());
  }

  private static VaultCaller.Reply decrypt(String id, int version, String base64) {
    return admin.write("t/decrypt/" + id, "{'ciphertext':'vault:v" + version + ":" + base64 + "'}");
  }

  private static CreateKeyRequest.Builder key(String id, String algorithm) {
    return CreateKeyRequest.newBuilder()
        .setParent("namespaces/t")
        .setKeyId(id)
        .setAlgorithm(KeyAlgorithm.valueOf("KEY_ALGORITHM_" + algorithm))
        .setWithoutEnd(true);
  }

  private static RotateKeyRequest.Builder rotation(CreateKeyRequest.Builder key, int version) {
    return RotateKeyRequest.newBuilder()
        .setName("namespaces/t/keys/" + key.getKeyId())
        .setImportedVersion(version)
        .setSealedMaterial(seal(key, version, MATERIAL, ""));
  }

  private static ByteString seal(
      CreateKeyRequest.Builder key, int version, String material, String macSecret) {
    return admin.gateway(
        ImportMaterialRequest.newBuilder()
            .setName(PAIR)
            .setKey("namespaces/t/keys/" + key.getKeyId())
            .setAlgorithm(key.getAlgorithm())
            .setTraits(key.getTraits())
            .setVersion(version)
            .setWrappedMaterial(wrap(material))
            .setWrappedMacSecret(macSecret.isEmpty() ? ByteString.EMPTY : wrap(macSecret))
            .build(),
        ImportMaterialResponse::getSealedMaterial);
  }

  private static ByteString wrap(String base64) {
    try (SecretBytes secret = SecretBytes.takeOwnership(Base64.getDecoder().decode(base64))) {
      return ByteString.copyFrom(
          KeyTransport.wrap("X25519", publicKey, new SecureRandom()::nextBytes, secret));
    }
  }

  private static String base64(byte[] bytes, int from, int to) {
    return Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, from, to));
  }
}
