// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.CancelDestructionRequest;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Vault's clients do with a key by default, and the paths that manage it. */
class TransitKeysTest {
  private static final String HELLO = "aGVsbG8=";
  private static final String INPUT = "{'input':'" + HELLO + "'";

  private static HttpFixture http;
  private static VaultCaller admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    http = HttpFixture.of(SingleNode.start(), directory);
    admin = VaultCaller.admin(http);
  }

  @AfterAll
  static void stop() {
    http.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"aes256-gcm96", "chacha20-poly1305", "xchacha20-poly1305"})
  void givenConvergentKey_whenItEncrypts_thenOnlyEqualMessagesShareANonce(String type) {
    admin.write(
        "t/keys/" + type, "{'type':'" + type + "','derived':true,'convergent_encryption':true}");
    List<String> bindings =
        List.of(
            "'context':'YQ=='", "'context':'Yg=='", "'context':'YQ==','associated_data':'YQ=='");

    List<String> made =
        bindings.stream().map(each -> encrypt(type, each).data("ciphertext")).toList();

    assertThat(made.stream().map(each -> each.substring(0, 25))).doesNotHaveDuplicates();
    for (int i = 0; i < made.size(); i++) {
      assertThat(encrypt(type, bindings.get(i)).data("ciphertext")).isEqualTo(made.get(i));
      assertThat(decrypt(type, made.get(i), bindings.get(i)).data("plaintext")).isEqualTo(HELLO);
      assertThat(decrypt(type, made.get(i), bindings.get((i + 1) % 3)).code()).isEqualTo(400);
    }
    assertThat(encrypt(type, "'context':''").error()).startsWith("400 missing 'context'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'convergent_encryption':true}",
        "{'type':'ecdsa-p256','derived':true}",
        "{'type':'ed25519','derived':true,'convergent_encryption':true}"
      })
  void givenTraitsThatDoNotFit_whenCreated_thenThereIsNoKey(String body) {
    assertThat(admin.write("t/keys/unfit", body).code()).isEqualTo(400);
    assertThat(admin.read("t/keys/unfit").code()).isEqualTo(404);
  }

  @Test
  void givenMissingKey_whenItEncrypts_thenItIsCreatedOnlyForACallerWhoMay() {
    admin.gateway(
        CreateGrantRequest.newBuilder()
            .setGrantId("app")
            .setPrincipal("spiffe://quorumkeep.test/app")
            .setResource("namespaces/t/keys/*")
            .setEffect(Effect.EFFECT_ALLOW)
            .addPermissions(io.quorumkeep.v1.Permission.PERMISSION_ENCRYPT)
            .build());
    String body = "{'batch_input':[{'plaintext':'" + HELLO + "','context':'YQ=='}]}";
    assertThat(new VaultCaller(http, "app", "").write("t/encrypt/new", body).error())
        .isEqualTo("400 encryption key not found");

    String made = admin.write("t/encrypt/new", body).data("batch_results.0.ciphertext");

    assertThat(decrypt("new", made, "'context':'YQ=='").data("plaintext")).isEqualTo(HELLO);
    assertThat(admin.read("t/keys/new").data("derived")).isEqualTo("true");
  }

  @Test
  void givenBatchOfAThousand_whenEncrypted_thenNoNonceRepeatsAndAllDecrypt() {
    String items = String.join(",", Collections.nCopies(1_000, "{'plaintext':'" + HELLO + "'}"));

    List<String> made =
        admin
            .write("t/encrypt/many", "{'batch_input':[" + items + "]}")
            .at("data.batch_results")
            .list()
            .stream()
            .map(each -> "{'ciphertext':'" + each.get("ciphertext").text() + "'}")
            .toList();

    assertThat(made).hasSize(1_000).doesNotHaveDuplicates();
    assertThat(
            admin
                .write("t/decrypt/many", "{'batch_input':[" + String.join(",", made) + "]}")
                .data("batch_results.999.plaintext"))
        .isEqualTo(HELLO);
  }

  @Test
  void givenDefaultKey_whenItMakesHmacs_thenEachVersionHasASecretOfItsOwn()
      throws GeneralSecurityException {
    admin.write("t/keys/both", "{'exportable':true}");
    String first = admin.write("t/hmac/both", INPUT + "}").data("hmac");
    assertThat(admin.write("t/keys/both/rotate", "").data("latest_version")).isEqualTo("2");

    assertThat(admin.write("t/hmac/both", INPUT + ",'key_version':1}").data("hmac"))
        .isEqualTo(first);
    assertThat(admin.write("t/verify/both", INPUT + ",'hmac':'" + first + "'}").data("valid"))
        .isEqualTo("true");
    VaultCaller.Reply secrets = admin.read("t/export/hmac-key/both");
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(Base64.getDecoder().decode(secrets.data("keys.1")), "HMAC"));
    assertThat(first)
        .isEqualTo(
            "vault:v1:"
                + Base64.getEncoder()
                    .encodeToString(mac.doFinal(Base64.getDecoder().decode(HELLO))));
    String key = admin.read("t/export/encryption-key/both/1").data("keys.1");
    assertThat(Stream.of(key, secrets.data("keys.1"), secrets.data("keys.2")).distinct().count())
        .isEqualTo(3);
  }

  @Test
  void givenMinimumVersions_whenOlderOnesAreUsed_thenTheyAreRefusedUntilTheMinimumFalls() {
    String old = rotatedTwice("minimum");

    VaultCaller.Reply key =
        admin.write(
            "t/keys/minimum/config", "{'min_decryption_version':2,'min_encryption_version':3}");

    assertThat(key.at("data.keys").fields()).containsOnlyKeys("2", "3");
    assertThat(decrypt("minimum", old, "'context':''").error())
        .startsWith("400 version 1 is too old");
    assertThat(encrypt("minimum", "'key_version':2").error())
        .startsWith("400 version 2 is too old");
    assertThat(admin.write("t/keys/minimum/config", "{'min_decryption_version':4}").code())
        .isEqualTo(400);
    assertThat(admin.write("t/keys/minimum/config", "{'min_encryption_version':1}").code())
        .isEqualTo(400);
    admin.write("t/keys/minimum/config", "{'min_decryption_version':1,'min_encryption_version':0}");
    assertThat(decrypt("minimum", old, "'context':''").data("plaintext")).isEqualTo(HELLO);
    assertThat(encrypt("minimum", "'key_version':2").data("key_version")).isEqualTo("2");
  }

  @Test
  void givenTrimmedVersions_whenTheirDestructionIsCanceled_thenTheyDecryptAgain() {
    String old = rotatedTwice("trimmed");
    String trim = "{'min_available_version':3}";
    assertThat(admin.write("t/keys/trimmed/trim", trim).error()).contains("set both first");
    admin.write("t/keys/trimmed/config", "{'min_decryption_version':3,'min_encryption_version':3}");
    assertThat(admin.write("t/keys/trimmed/trim", trim).error()).contains("set deletion_allowed");
    admin.write("t/keys/trimmed/config", "{'deletion_allowed':true}");

    assertThat(admin.write("t/keys/trimmed/trim", trim).data("min_available_version"))
        .isEqualTo("3");

    assertThat(admin.write("t/keys/trimmed/config", "{'min_decryption_version':1}").error())
        .contains("which is 3");
    admin.gateway(
        CancelDestructionRequest.newBuilder()
            .setName("namespaces/t/keys/trimmed/versions/1")
            .build());
    admin.write("t/keys/trimmed/config", "{'min_decryption_version':1}");
    assertThat(decrypt("trimmed", old, "'context':''").data("plaintext")).isEqualTo(HELLO);
  }

  @Test
  void givenDeletedKey_whenAskedFor_thenItIsGoneButCanBeKept() {
    admin.write("gone/keys/k", "");
    assertThat(admin.send("DELETE", "gone/keys/k", "").error())
        .startsWith("400 deletion is not allowed");
    assertThat(
            admin
                .write(
                    "gone/keys/k/config", "{'deletion_allowed':true,'auto_rotate_period':'720h'}")
                .data("auto_rotate_period"))
        .isEqualTo("2592000");

    assertThat(admin.send("DELETE", "gone/keys/k", "").code()).isEqualTo(204);

    assertThat(admin.read("gone/keys/k").code()).isEqualTo(404);
    assertThat(admin.send("LIST", "gone/keys", "").code()).isEqualTo(404);
    assertThat(admin.write("gone/keys/k", "").error()).contains("quorumkeep key keep");
    assertThat(admin.write("gone/encrypt/k", "{'plaintext':''}").code()).isEqualTo(400);
    admin.gateway(CancelDestructionRequest.newBuilder().setName("namespaces/gone/keys/k").build());
    assertThat(
            admin
                .write("gone/keys/k/config", "{'auto_rotate_period':0}")
                .data("auto_rotate_period"))
        .isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ecdsa-p256", "rsa-3072"})
  @Tag("slow")
  void givenExportableKeyPair_whenExported_thenItsPemHoldsTheSamePublicKey(String type)
      throws IOException {
    admin.write("t/keys/" + type, "{'type':'" + type + "'}");
    assertThat(admin.read("t/export/signing-key/" + type).error()).contains("not exportable");
    admin.write("t/keys/" + type + "/config", "{'exportable':true}");

    String pem = admin.read("t/export/signing-key/" + type + "/latest").data("keys.1");

    try (PEMParser pair = new PEMParser(new StringReader(pem));
        PEMParser publicKey =
            new PEMParser(
                new StringReader(admin.read("t/export/public-key/" + type).data("keys.1")))) {
      assertThat(((PEMKeyPair) pair.readObject()).getPublicKeyInfo())
          .isEqualTo(publicKey.readObject());
    }
    assertThat(admin.read("t/export/encryption-key/" + type).code()).isEqualTo(400);
    assertThat(admin.write("t/encrypt/" + type, "{'plaintext':'aGk='}").error())
        .contains("a key has one purpose");
  }

  @Test
  @Tag("slow")
  void givenPolicyThatListsAlgorithms_whenRsaSignsWithPkcs1_thenOnlyOldSignaturesStillVerify() {
    admin.write("rs/keys/k", "{'type':'rsa-3072'}");
    String pkcs1 = INPUT + ",'signature_algorithm':'pkcs1v15'";
    String signature = admin.write("rs/sign/k", pkcs1 + "}").data("signature");
    SetNamespacePolicyRequest.Builder policy =
        SetNamespacePolicyRequest.newBuilder().setName("namespaces/rs");
    policy.getPolicyBuilder().addAlgorithms(KeyAlgorithm.KEY_ALGORITHM_RSA_3072);

    admin.gateway(policy.build());

    assertThat(admin.write("rs/sign/k", pkcs1 + "}").error()).contains("RSA_3072_PKCS1");
    assertThat(admin.write("rs/sign/k", INPUT + "}").code()).isEqualTo(200);
    assertThat(
            admin.write("rs/verify/k", pkcs1 + ",'signature':'" + signature + "'}").data("valid"))
        .isEqualTo("true");
  }

  @Test
  void givenClusterAtLevel13_whenKeysAreUsed_thenOnlyWhatIsNewIsRefused(@TempDir Path directory) {
    try (HttpFixture old = HttpFixture.of(SingleNode.startAt(13), directory)) {
      VaultCaller caller = VaultCaller.admin(old);
      String made = caller.write("t/encrypt/k", "{'plaintext':'" + HELLO + "'}").data("ciphertext");
      caller.write("t/keys/k/rotate", "");

      assertThat(caller.write("t/keys/k/config", "{'exportable':true}").data("exportable"))
          .isEqualTo("true");
      assertThat(caller.write("t/decrypt/k", "{'ciphertext':'" + made + "'}").data("plaintext"))
          .isEqualTo(HELLO);
      assertThat(caller.write("t/keys/k/config", "{'min_decryption_version':2}").error())
          .contains("feature level 14");
      assertThat(caller.write("t/keys/d", "{'derived':true}").error()).contains("feature level 14");
    }
  }

  /** Returns a ciphertext of the first version. */
  private static String rotatedTwice(String key) {
    String old = encrypt(key, "'context':''").data("ciphertext");
    admin.write("t/keys/" + key + "/rotate", "");
    admin.write("t/keys/" + key + "/rotate", "");
    return old;
  }

  private static VaultCaller.Reply encrypt(String key, String more) {
    return admin.write("t/encrypt/" + key, "{'plaintext':'" + HELLO + "'," + more + "}");
  }

  private static VaultCaller.Reply decrypt(String key, String ciphertext, String more) {
    return admin.write("t/decrypt/" + key, "{'ciphertext':'" + ciphertext + "'," + more + "}");
  }
}
