// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.PSSParameterSpec;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each parameter of the transit paths is honored or refused. */
class TransitParametersTest {
  private static HttpFixture http;
  private static VaultCaller admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    http = HttpFixture.of(SingleNode.start(), directory);
    admin = VaultCaller.admin(http);
    admin.write("t/keys/aes", "");
    admin.write("t/keys/mac", "{'type':'hmac'}");
  }

  @AfterAll
  static void stop() {
    http.close();
  }

  @ParameterizedTest
  @CsvSource({"2, 3, 1", "32, 32, 1002"})
  @Tag("slow")
  void givenVersionGapOfARestore_whenAKeyIsRead_thenEarlierVersionsAreListed(
      int rotations, int listed, String oldest, @TempDir Path directory) {
    try (HttpFixture own = HttpFixture.of(SingleNode.withVersionGap(), directory)) {
      VaultCaller caller = VaultCaller.admin(own);
      caller.write("t/keys/k", "{'type':'ed25519'}");
      own.node().advance(Duration.ofSeconds(2));
      for (int i = 0; i < rotations; i++) {
        caller.write("t/keys/k/rotate", "");
      }

      assertThat(caller.read("t/keys/k").at("data.keys").fields())
          .hasSize(listed)
          .containsKey(oldest);
    }
  }

  @Test
  @Tag("slow")
  void givenPssSignatureWithAnySalt_whenVerified_thenSaltLengthDecides() throws Exception {
    admin.gateway(
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/t")
            .setKeyId("rsa")
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_RSA_3072)
            .addAllUsages(List.of(KeyUsage.KEY_USAGE_SIGN, KeyUsage.KEY_USAGE_VERIFY))
            .setExportable(true)
            .build());
    byte[] pkcs8 =
        admin.gateway(
            RetrieveKeyRequest.newBuilder().setName("namespaces/t/keys/rsa").build(),
            (RetrieveKeyResponse answer) -> answer.getMaterial().toByteArray());
    PrivateKey key = KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(pkcs8));

    for (int salt : List.of(0, 20, 32, 350)) {
      Signature jdk = Signature.getInstance("RSASSA-PSS");
      jdk.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, salt, 1));
      jdk.initSign(key);
      jdk.update((byte) 'a');
      String given = "{'signature':'vault:v1:" + Base64.getEncoder().encodeToString(jdk.sign());

      for (String length : List.of("", "auto", "0", "hash", "-1", "32")) {
        String body = given + "','salt_length':'" + length + "','input':";
        assertThat(admin.write("t/verify/rsa", body + "'YQ=='}").data("valid"))
            .as("salt of %d bytes, salt_length=%s", salt, length)
            .isEqualTo(String.valueOf(salt == 32 || List.of("", "auto", "0").contains(length)));
        assertThat(admin.write("t/verify/rsa", body + "'Yg=='}").data("valid")).isEqualTo("false");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"10, ''", "11, INVALID_ARGUMENT"})
  void givenOldKeyVersion_whenAskedFor_thenItIsRefusedAndFromLevel11OnIsNoUse(
      int level, String recorded, @TempDir Path directory) {
    try (HttpFixture own = HttpFixture.of(SingleNode.startAt(level), directory)) {
      VaultCaller caller = VaultCaller.admin(own);
      caller.write("t/keys/k", "");
      caller.write("t/keys/k/rotate", "");

      assertThat(caller.write("t/encrypt/k", "{'plaintext':'','key_version':1}").error())
          .startsWith("400 \"key_version\" must be 0 or 2");

      AuditRecord record =
          caller.gateway(
              ListAuditRecordsRequest.newBuilder()
                  .setFromSequence(own.node().auditSequence())
                  .build(),
              (ListAuditRecordsResponse found) -> found.getRecords(0));
      assertThat(record.getOperation()).isEqualTo("ENCRYPT");
      assertThat(record.getReason()).isEqualTo(recorded);
      VaultCaller.Reply batch =
          caller.write(
              "t/encrypt/k",
              "{'key_version':1,"
                  + "'batch_input':[{'plaintext':''},{'plaintext':'','key_version':2}]}");
      assertThat(batch.at("data.batch_results.0.error").text()).contains("must be 0 or 2");
      assertThat(batch.at("data.batch_results.1.ciphertext").text()).startsWith("vault:v2:");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PUT | t/encrypt/aes?context=YQ== | {'plaintext':''} | query
          PUT | t/encrypt/aes | {'plaintext':'','name':'mac'} | "name" differs
          PUT | t/encrypt/aes | {'batch_input':[{'plaintext':'','name':'mac'}]} | name" differs
          PUT | t/encrypt/aes | {'plaintext':'','type':'rot13'} | "type" must be
          PUT | t/encrypt/aes | {'plaintext':'','type':'chacha20-poly1305'} | this only with AES
          PUT | t/encrypt/aes | {'plaintext':'','key_version':4294967297} | "key_version" must be
          PUT | t/encrypt/aes | {'plaintext':'YQ==','batch_input':[{'plaintext':''}]} | "plaintext" is not
          PUT | t/decrypt/aes | {'ciphertext':'vault:v1:AAAA','key_version':2} | "key_version" differs
          PUT | t/decrypt/aes | {'ciphertext':'vault:v1:AAAA','plaintext':'YQ=='} | "plaintext" is not
          PUT | t/datakey/wrapped/aes | {'key_version':2} | no such version
          PUT | t/hmac/mac | {'input':'','key_version':2} | no such version
          PUT | t/hmac/mac/sha2-256 | {'input':'','algorithm':'sha2-512'} | "algorithm" differs
          PUT | t/hmac/mac | {'input':'','hash_algorithm':'sha2-256','algorithm':'sha1'} | "algorithm" differs
          PUT | t/verify/mac | {'input':'','hmac':'vault:v1:AAAA','prehashed':true} | only for signatures
          PUT | t/verify/mac | {'input':'','hmac':'vault:v1:AAAA','key_version':2} | "key_version" differs
          PUT | t/random/8 | {'bytes':16} | "bytes" differs
          PUT | t/random/platform | {'source':'seal'} | "source" differs
          PUT | t/keys/new | {'name':'other'} | "name" differs
          GET | t/keys/aes?version=1 | `` | query
          GET | t/keys/aes | {'version':1} | "version" is not
          GET | t/keys?list=false | `` | list=true
          PUT | auth/token/revoke-self | {'token':'other'} | "token" is not
          """)
  void givenParameterThatWouldBeIgnored_whenSent_thenItIsRefused(
      String verb, String path, String body, String why) {
    VaultCaller.Reply reply = admin.send(verb, path, body);

    assertThat(reply.code()).isEqualTo(400);
    assertThat(reply.body().replace("\\", "")).contains(why);
  }

  @Test
  void givenDefaultsThatClientsSpellOut_whenSent_thenTheyPass() {
    String defaults = "'name':'aes','type':'aes256-gcm96','key_version':0,'nonce':''";

    assertThat(admin.write("t/encrypt/aes", "{'plaintext':''," + defaults + "}").code())
        .isEqualTo(200);
    assertThat(admin.write("t/random/8", "{'bytes':32,'format':'hex'}").data("random_bytes"))
        .hasSize(16);
    assertThat(admin.write("t/encrypt/aes", "{'plaintext':'','reference':'r'}").data("reference"))
        .isEqualTo("r");
  }

  @Test
  void givenHeaderTwice_whenSent_thenItIsRefused() {
    for (String name : List.of("X-Vault-Token", "X-Vault-Namespace")) {
      assertThat(admin.send("PUT", "t/random", "", name, "", name, "b").error())
          .contains("400", name);
    }
  }
}
