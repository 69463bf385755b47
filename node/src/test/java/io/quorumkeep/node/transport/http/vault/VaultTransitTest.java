// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.testing.Seeds;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.ReactivateKeyRequest;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The transit paths on one node. The tests share it, and each has keys of its own. */
class VaultTransitTest {
  private static final String HELLO = "aGVsbG8=";
  private static final String FORGED = "400 cipher: message authentication failed";

  private static HttpFixture http;
  private static VaultCaller admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    http = HttpFixture.of(SingleNode.start(), directory);
    admin = VaultCaller.admin(http);
    create("aes", "");
    create("ec", "ecdsa-p256");
    create("mac", "hmac");
  }

  @AfterAll
  static void stop() {
    http.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"aes256-gcm96", "aes128-gcm96", "chacha20-poly1305"})
  void givenRotatedKey_whenRewrapped_thenBothVersionsDecrypt(String type) {
    create(type, type);
    String old = encrypt(type, "'associated_data':'YQ=='");
    assertThat(admin.write("t/keys/" + type + "/rotate", "null").code()).isEqualTo(200);

    VaultCaller.Reply anew = with("rewrap/" + type, old, "'associated_data':'YQ=='");

    assertThat(old).startsWith("vault:v1:");
    assertThat(anew.data("ciphertext")).startsWith("vault:v2:");
    assertThat(anew.data("key_version")).isEqualTo("2");
    for (String each : List.of(old, anew.data("ciphertext"))) {
      assertThat(with("decrypt/" + type, each, "'associated_data':'YQ=='").data("plaintext"))
          .isEqualTo(HELLO);
    }
    VaultCaller.Reply key = admin.read("t/keys/" + type);
    assertThat(key.data("type")).isEqualTo(type);
    assertThat(key.at("data.keys").fields()).containsOnlyKeys("1", "2");
    assertThat(
            admin
                .write("t/encrypt/" + type, "{'plaintext':'','key_version':'1'}")
                .data("ciphertext"))
        .startsWith("vault:v1:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"decrypt", "rewrap"})
  void givenWhatTheKeyDidNotMake_whenOpened_thenTheErrorIsAlwaysTheSame(String operation) {
    String key = "own-" + operation;
    create(key, "");
    admin.write("t/keys/" + key + "/rotate", "");
    String context = "'context':'YQ=='";
    String good = encrypt(key, context);
    byte[] changed = bytes(good);
    changed[changed.length - 1] ^= 1;
    String path = operation + "/" + key;

    assertThat(with(path, good, context).code()).isEqualTo(200);
    assertThat(
            List.of(
                with(path, encrypt("aes", context), context),
                with(path, good.replace(":v2:", ":v1:"), context),
                with(path, "vault:v2:" + base64(changed), context),
                with(path, "vault:v2:" + HELLO, context),
                with(path, good, "'context':'Yg=='"),
                with(path, good, "'context':''")))
        .extracting(VaultCaller.Reply::error)
        .containsOnly(FORGED);
  }

  @Test
  void givenDataKey_whenItsCiphertextIsDecrypted_thenItIsTheKey() {
    VaultCaller.Reply made = admin.write("t/datakey/plaintext/aes", "{'bits':512}");
    VaultCaller.Reply wrapped = admin.write("t/datakey/wrapped/aes", "");

    assertThat(made.at("data.plaintext").base64()).hasSize(64);
    assertThat(with("decrypt/aes", made.data("ciphertext"), "'nonce':''").data("plaintext"))
        .isEqualTo(made.data("plaintext"));
    assertThat(wrapped.at("data").fields()).containsOnlyKeys("ciphertext", "key_version");
  }

  @Test
  void givenBatch_whenEncrypted_thenItCostsOneRecordAndKeepsItsOrder() {
    long before = http.node().auditSequence();

    VaultCaller.Reply sealed =
        admin.write(
            "t/encrypt/aes",
            "{'plaintext':'','batch_input':[{'plaintext':'YQ==','reference':'a'},"
                + "{'plaintext':'Yg==','context':'YQ=='}]}");

    assertThat(http.node().auditSequence()).isEqualTo(before + 1);
    assertThat(sealed.data("batch_results.0.reference")).isEqualTo("a");
    String first = "{'ciphertext':'" + sealed.data("batch_results.0.ciphertext") + "'";
    String second = "{'ciphertext':'" + sealed.data("batch_results.1.ciphertext") + "'";
    String items =
        "'batch_input':[7," + first + "}," + second + "}," + second + ",'context':'YQ=='}]";
    VaultCaller.Reply opened = admin.write("t/decrypt/aes", "{" + items + "}");
    assertThat(opened.code()).isEqualTo(400);
    assertThat(opened.at("data.batch_results").list())
        .extracting(row -> row.get("plaintext").text("") + row.get("error").text(""))
        .containsExactly(
            "\"batch_input[0]\" must be an object", "YQ==", FORGED.substring(4), "Yg==");
    String partial = "{'partial_failure_response_code':207,";
    assertThat(admin.write("t/decrypt/aes", partial + items + "}").code()).isEqualTo(207);
    assertThat(admin.write("t/decrypt/aes", partial + "'batch_input':[{}]}").code()).isEqualTo(400);
  }

  @Test
  void givenBatchAtItsBound_whenOneIsAdded_thenItIsRefused() {
    String items = String.join(",", Collections.nCopies(1_000, "{'plaintext':''}"));

    assertThat(admin.write("t/encrypt/aes", "{'batch_input':[" + items + "]}").code())
        .isEqualTo(200);
    assertThat(admin.write("t/encrypt/aes", "{'batch_input':[{}," + items + "]}").error())
        .contains("400", "1 to 1000 items");
  }

  @ParameterizedTest
  @CsvSource({
    "ecdsa-p256, sha2-256, asn1, EC, SHA256withECDSA",
    "ecdsa-p256, sha2-256, jws, EC, SHA256withECDSAinP1363Format",
    "ecdsa-p384, sha2-384, jws, EC, SHA384withECDSAinP1363Format",
    "ecdsa-p521, sha2-512, jws, EC, SHA512withECDSAinP1363Format",
    "ed25519, sha2-256, jws, Ed25519, Ed25519",
    "rsa-3072, sha2-256, asn1, RSA, RSASSA-PSS"
  })
  @Tag("slow")
  void givenSignature_whenVerified_thenTheJdkAgrees(
      String type, String hash, String form, String kind, String scheme) throws Exception {
    create(type, type);
    String publicKey = admin.read("t/keys/" + type).data("keys.1.public_key");
    // The JDK wants the head of a SubjectPublicKeyInfo before the bare key of Ed25519.
    String der = (kind.equals("Ed25519") ? "MCowBQYDK2VwAyEA" : "") + publicKey;
    byte[] encoded = Base64.getMimeDecoder().decode(der.replaceAll("-----.*-----", ""));
    Signature jdk = Signature.getInstance(scheme);
    jdk.initVerify(KeyFactory.getInstance(kind).generatePublic(new X509EncodedKeySpec(encoded)));
    if (kind.equals("RSA")) {
      jdk.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
    }
    String path = "/" + type + "/" + hash;
    String options = "{'marshaling_algorithm':'" + form + "',";

    // The numbers of P-521 begin with a zero in every second signature.
    for (byte message = 0; message < 6; message++) {
      String input = "'input':'" + base64(new byte[] {message}) + "'";
      String signature = admin.write("t/sign" + path, options + input + "}").data("signature");

      jdk.update(message);
      assertThat(jdk.verify(bytes(signature))).isTrue();
      assertThat(signature.matches("vault:v1:[\\w-]+") || form.equals("asn1")).isTrue();
      String given = options + "'signature':'" + signature + "',";
      assertThat(admin.write("t/verify" + path, given + input + "}").data("valid"))
          .isEqualTo("true");
      assertThat(admin.write("t/verify" + path, given + "'input':''}").data("valid"))
          .isEqualTo("false");
    }
  }

  @Test
  void givenBatchesThatFail_whenSent_thenTheStatusIsVaults() {
    VaultCaller.Reply rewrapped =
        admin.write("t/rewrap/aes", "{'batch_input':[{'ciphertext':'vault:v1:YQ=='}]}");

    assertThat(rewrapped.data("batch_results.0.error")).contains("authentication failed");
    assertThat(rewrapped.at("mount_type").text()).isEqualTo("transit");
    assertThat(admin.write("t/sign/aes", "{'batch_input':[{'input':''}]}").error())
        .startsWith("400");
  }

  @Test
  void givenPeriodWithAFraction_whenAKeyIsCreated_thenItIsExact() {
    VaultCaller.Reply key = admin.write("t/keys/fraction", "{'auto_rotate_period':'1.25h0.5m'}");

    assertThat(key.data("auto_rotate_period")).isEqualTo("4530");
  }

  @Test
  void givenBodyOverTheLimit_whenSent_thenTheErrorIsInTheFormOfVault() {
    assertThat(admin.write("t/encrypt/aes", "{'plaintext':'" + "A".repeat(600_000) + "'}").error())
        .startsWith("413");
  }

  @Test
  void givenSignedDigest_whenTheMessageIsVerified_thenItIsValid() throws Exception {
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(Base64.getDecoder().decode(HELLO));

    String signature =
        admin
            .write("t/sign/ec", "{'prehashed':'true','input':'" + base64(digest) + "'}")
            .data("signature");

    String body = "{'input':'" + HELLO + "','signature':'" + signature + "'}";
    assertThat(admin.write("t/verify/ec", body).data("valid")).isEqualTo("true");
  }

  @Test
  void givenHmac_whenVerifiedInABatch_thenEachItemHasItsOutcome() {
    String mac = admin.write("t/hmac/mac", "{'input':'YQ=='}").data("hmac");

    VaultCaller.Reply checked =
        admin.write(
            "t/verify/mac",
            "{'batch_input':[{'input':'YQ==','hmac':'MAC'},{'input':'','hmac':'MAC'},{}]}"
                .replace("MAC", mac));

    assertThat(bytes(mac)).hasSize(32);
    assertThat(checked.data("batch_results.0.valid")).isEqualTo("true");
    assertThat(checked.data("batch_results.1.valid")).isEqualTo("false");
    assertThat(checked.data("batch_results.2.error")).contains("is required");
  }

  @Test
  void givenRandom_whenAskedInEachWay_thenItHasTheLength() {
    assertThat(admin.write("t/random", "").at("data.random_bytes").base64()).hasSize(32);
    assertThat(admin.write("t/random/platform/5", "").at("data.random_bytes").base64()).hasSize(5);
    assertThat(admin.write("t/random/40", "{'format':'hex'}").data("random_bytes"))
        .matches("[0-9a-f]{80}")
        .doesNotMatch("(.)\\1*");
  }

  @Test
  void givenKeys_whenCreatedTwiceReadAndListed_thenItIsAsInVault() {
    assertThat(admin.read("list/keys?list=true")).isEqualTo(nothing());
    assertThat(admin.read("list/keys/b")).isEqualTo(nothing());
    String settings = "{'exportable':true,'auto_rotate_period':'1d2h','derived':false}";

    for (String key : List.of("b", "a", "b")) {
      assertThat(admin.write("list/keys/" + key, settings).code()).isEqualTo(200);
    }

    assertThat(admin.send("LIST", "list/keys/", "").at("data.keys").list())
        .extracting(JsonValue::text)
        .containsExactly("a", "b");
    assertThat(admin.read("list/keys/b").data("auto_rotate_period")).isEqualTo("93600");
    assertThat(admin.read("list/keys/b").data("exportable")).isEqualTo("true");
    Key usual =
        admin.gateway(
            GetKeyRequest.newBuilder().setName("namespaces/t/keys/aes").build(),
            GetKeyResponse::getKey);
    assertThat(
            List.of(usual.getExportable(), usual.getDeletable(), usual.hasRecipientUsagePeriod()))
        .containsOnly(false);
  }

  @Test
  void givenDestroyedKey_whenLookedFor_thenItIsNotThere(@TempDir Path directory) {
    Duration wait = Duration.ofDays(31);
    SingleNode node = SingleNode.standingAt(Instant.now().minus(wait));
    try (HttpFixture own = HttpFixture.of(node, directory)) {
      VaultCaller caller = VaultCaller.admin(own);
      caller.write("t/keys/gone", "");
      String name = "namespaces/t/keys/gone";
      UpdateKeyRequest.Builder update = UpdateKeyRequest.newBuilder();
      update.getKeyBuilder().setName(name).setDeletable(true);
      update.getUpdateMaskBuilder().addPaths("deletable");
      caller.gateway(update.build());
      caller.gateway(
          RevokeKeyRequest.newBuilder()
              .setName(name)
              .setReason(RevocationReason.REVOCATION_REASON_SUPERSEDED)
              .build());
      caller.gateway(ScheduleDestructionRequest.newBuilder().setName(name).build());

      node.pass(wait);

      assertThat(caller.read("t/keys/gone")).isEqualTo(nothing());
      assertThat(caller.send("LIST", "t/keys", "")).isEqualTo(nothing());
      assertThat(caller.write("t/keys/gone", "").error()).contains("400", "was destroyed");
    }
  }

  @Test
  void givenManyVersions_whenRead_thenTheLatestAreShownWithAWarning() {
    create("many", "ed25519");
    IntStream.range(0, 33).forEach(i -> admin.write("t/keys/many/rotate", ""));
    admin.gateway(
        SuspendKeyRequest.newBuilder().setName("namespaces/t/keys/many/versions/5").build());

    VaultCaller.Reply key = admin.read("t/keys/many");

    assertThat(key.data("latest_version")).isEqualTo("34");
    assertThat(key.at("data.keys").fields()).hasSize(31).doesNotContainKeys("2", "5");
    assertThat(key.at("warnings.0").text()).contains("latest 32 versions");
  }

  @Test
  void givenSuspendedKey_whenUsed_thenItIsRefusedUntilItIsReactivated() {
    create("paused", "");
    String ciphertext = encrypt("paused", "'context':''");
    String name = "namespaces/t/keys/paused";

    admin.gateway(SuspendKeyRequest.newBuilder().setName(name).build());

    assertThat(with("decrypt/paused", ciphertext, "'context':''").error())
        .startsWith("400")
        .containsIgnoringCase("suspended");
    admin.gateway(ReactivateKeyRequest.newBuilder().setName(name).build());
    assertThat(with("decrypt/paused", ciphertext, "'context':''").code()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"stranger,''", "'',''", "'',qkt_wrong", "admin,qkt_wrong"})
  void givenNoRight_whenAsking_thenNothingIsSaidOfTheKey(String certificate, String token) {
    VaultCaller other = new VaultCaller(http, certificate, token);

    assertThat(
            List.of(
                other.write("t/encrypt/aes", "{'plaintext':''}"),
                other.write("t/encrypt/none", "{'plaintext':''}"),
                other.write("t/encrypt/aes", "{'batch_input':[{'plaintext':''}]}"),
                other.write("t/verify/mac", "{'input':'','hmac':'vault:v1:AAAA'}"),
                other.write("t/keys/aes", ""),
                other.read("t/keys/none"),
                other.send("LIST", "t/keys", "")))
        .extracting(VaultCaller.Reply::error)
        .containsOnly("403 permission denied" + (token.isEmpty() ? "" : ": invalid token"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          t/encrypt/aes | {'plaintext':'','nonce':'YQ=='} | 400 "nonce" is not supported
          t/encrypt/aes | {'plaintext':'','padding_scheme':'pkcs1v15'} | 400 "padding_scheme" must be oaep
          t/encrypt/aes | {'plaintext':'','context':'YQ==','associated_data':'YQ=='} | 400 the key is not derived
          t/encrypt/aes | {'context':'YQ==','batch_input':[{'plaintext':''}]} | 400 "context" is not supported
          t/encrypt/aes | {'plaintext':'not base64'} | 400 "plaintext" must be base64
          t/encrypt/aes | {} | 400 "plaintext" is required
          t/encrypt/aes | {'batch_input':[]} | 400 "batch_input" must have
          t/decrypt/none | {'ciphertext':'vault:v1:YQ=='} | 400 encryption key not found
          t/decrypt/none | {'batch_input':[{'ciphertext':'vault:v1:YQ=='}]} | 400 encryption key not found
          t/encrypt/aes%2Fversions%2F1 | {'plaintext':''} | 400
          t/encrypt/ec | {'plaintext':''} | 400
          t/decrypt/aes | {'ciphertext':'YQ=='} | 400 "ciphertext" must begin with
          t/decrypt/aes | {'ciphertext':'vault:v9:YQ=='} | 400
          t/datakey/plaintext/aes | {'bits':100} | 400 "bits" must be
          t/datakey/other/aes | {} | 400 "the form" must be
          t/sign/ec/sha1 | {'input':''} | 400 "algorithm" must be sha2-256 or
          t/sign/ec | {'input':'YQ==','prehashed':true} | 400 "input" must be a digest
          t/sign/ec | {'input':'','context':'YQ=='} | 400 the key is not derived
          t/sign/ec | {'input':'','salt_length':20} | 400 "salt_length" must be
          t/sign/ec | {'input':'','key_version':2} | 400 the key has no such version
          t/random/2000 | {} | 400 "bytes" must be from
          t/random/seal | {} | 400 "source" must be platform
          t/keys/new | {'type':'managed_key'} | 400 "type" must be
          t/keys/new | {'type':'hmac','key_size':33} | 400 "key_size" is only
          t/keys/new | {'auto_rotate_period':'soon'} | 400 "auto_rotate_period" must be
          t/keys/aes | {'type':'ed25519'} | 400 a key with this name exists with other settings
          t/keys/aes | {'exportable':true} | 400 a key with this name exists with other settings
          t/export/encryption-key/aes | {} | 405
          sys/policy/t | {} | 404 unsupported path
          sys/health | {} | 405
          t/keys | {} | 405
          """)
  void givenWhatCannotBeHonoured_whenAsked_thenItIsRefused(String path, String body, String error) {
    assertThat(admin.write(path, body).error()).startsWith(error);
  }

  @Test
  void givenHeaderOrVerbThatMeansSomethingElse_whenAsked_thenItIsRefused() {
    for (String header : List.of("X-Vault-Namespace", "X-Vault-Wrap-TTL")) {
      assertThat(admin.send("PUT", "t/random", "", header, "60").error()).contains("400", header);
    }
    assertThat(admin.send("DELETE", "t/encrypt/aes", "").error()).startsWith("405");
    assertThat(admin.read("t/keys/aes/rotate").error()).startsWith("405");
    assertThat(admin.read("t/keys?list=true&after=a").error()).startsWith("400");
  }

  @Test
  void givenNodeThatIsSealed_whenAsked_thenClientsAreToldToTryAgain(@TempDir Path directory) {
    try (HttpFixture own = HttpFixture.of(SingleNode.start(), directory)) {
      VaultCaller caller = VaultCaller.admin(own);
      VaultCaller nobody = new VaultCaller(own, "", "");
      caller.write("t/keys/k", "");
      assertThat(nobody.send("HEAD", "sys/health", "").code()).isEqualTo(200);
      assertThat(nobody.read("sys/health").code()).isEqualTo(200);
      assertThat(caller.read("sys/internal/ui/mounts/t/keys/k").data("path")).isEqualTo("t/");
      assertThat(nobody.read("sys/seal-status").at("sealed").flag(true)).isFalse();

      own.node().seal();

      assertThat(nobody.read("sys/health").code()).isEqualTo(503);
      assertThat(nobody.read("sys/health?sealedcode=299").code()).isEqualTo(299);
      assertThat(nobody.read("sys/seal-status").at("sealed").flag(false)).isTrue();
      assertThat(caller.write("t/encrypt/k", "{'plaintext':''}").error()).startsWith("503");
      assertThat(caller.write("t/encrypt/k", "{'batch_input':[{'plaintext':''}]}").error())
          .startsWith("503");
    }
  }

  @Test
  @Tag("slow")
  void givenMalformedRequests_whenSent_thenEachGetsAnAnswerOfVault() {
    long seed = Seeds.first();
    Random random = new Random(seed);
    List<String> paths =
        words(
            "t/encrypt/aes t/decrypt/aes t/rewrap/aes t/datakey/plaintext/aes t/sign/ec t/verify/ec"
                + " t/hmac/mac t/verify/mac t/random t/keys/aes t/keys/UPPER auth/approle/login"
                + " auth/jwt/login auth/token/renew-self");
    List<String> tails = words("/ // /x /%00 /sha2-384 /-1 /a/b/c/d/e/f/g/h ?list=%20");
    List<String> names =
        words(
            "plaintext ciphertext input signature hmac context key_version batch_input reference"
                + " prehashed marshaling_algorithm bits bytes type auto_rotate_period role_id"
                + " secret_id jwt increment partial_failure_response_code");
    List<String> values =
        words(
            "null true -1 0 1e99 99999999999999999999 1.5 '' 'YQ==' 'jws' '\\ud800' '\\u0000' [] {}"
                + " [null,[],{}] [{'plaintext':7,'reference':{}}] 'vault:v1:' 'vault:v0:AA'"
                + " 'vault:v1:AQEAAAABAXQDYWVz' 'vault:v1:MAYCAQACAQA' 'vault:v99999999999:AA'");

    for (int i = 0; i < 600; i++) {
      String path = any(paths, random) + (random.nextInt(6) == 0 ? any(tails, random) : "");
      String body =
          Stream.generate(() -> "'" + any(names, random) + "':" + any(values, random))
              .limit(random.nextInt(3))
              .collect(Collectors.joining(",", "{", "}"));
      body = random.nextInt(10) == 0 ? body.substring(0, random.nextInt(body.length())) : body;

      VaultCaller.Reply reply = admin.write(path, body);

      String what = "seed " + seed + ": " + path + " " + body;
      assertThat(reply.code()).as(what).isIn(200, 204, 400, 403, 404, 405);
      assertThat(reply.body()).as(what).doesNotContain("Exception", "java.");
      assertThat(
              reply.code() < 300 || reply.at("errors").isPresent() || reply.at("data").isPresent())
          .as(what)
          .isTrue();
    }
  }

  private static List<String> words(String text) {
    return List.of(text.split(" ", -1));
  }

  private static String any(List<String> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static VaultCaller.Reply nothing() {
    return new VaultCaller.Reply(404, "{\"errors\":[]}");
  }

  private static void create(String key, String type) {
    assertThat(admin.write("t/keys/" + key, "{'type':'" + type + "'}").data("name")).isEqualTo(key);
  }

  private static String encrypt(String key, String more) {
    return admin
        .write("t/encrypt/" + key, "{'plaintext':'" + HELLO + "'," + more + "}")
        .data("ciphertext");
  }

  private static VaultCaller.Reply with(String path, String ciphertext, String more) {
    return admin.write("t/" + path, "{'ciphertext':'" + ciphertext + "'," + more + "}");
  }

  private static byte[] bytes(String versioned) {
    return JsonValue.of("", versioned.substring(versioned.lastIndexOf(':') + 1))
        .base64()
        .toByteArray();
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
