// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.testing.Seeds;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.RevokeCredentialRequest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is let in at the protocol adapter for AWS, and what bad input gets there. */
class SigV4RequestTest {
  private static final String ALL = "host;x-amz-date;x-amz-target";
  private static final String RANDOM = "{'NumberOfBytes':8}";
  private static final byte[] NOTHING = KmsUser.bytes("{}");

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

  @Test
  void givenGoodSignature_whenAsked_thenTheRecordNamesAdapterAndCredential() {
    KmsUser user = KmsUser.of(plane, "recorded");

    assertThat(user.refusal("GenerateRandom", RANDOM)).isEqualTo("AccessDeniedException");

    AuditRecord record = user.lastRecord();
    assertThat(record.getOperation()).isEqualTo("GENERATE_RANDOM_BYTES");
    assertThat(record.getDetailsList())
        .extracting(detail -> detail.getName() + "=" + detail.getValue())
        .contains("front=aws")
        .anyMatch(detail -> detail.matches("credential=.*recorded"));
  }

  @Test
  void givenAnyForgery_whenSent_thenAllGetTheSameWords() {
    KmsUser revoked = KmsUser.of(plane, "revoked");
    admin.asAdmin(RevokeCredentialRequest.newBuilder().setName("credentials/revoked"));
    List<HttpRequest.Builder> forgeries =
        List.of(
            new KmsUser(plane, "nobody", admin.secret(), "pay").signed("ListKeys", "{}"),
            new KmsUser(plane, "AKIAEXAMPLE", admin.secret(), "pay").signed("ListKeys", "{}"),
            new KmsUser(plane, "admin", revoked.secret(), "pay").signed("ListKeys", "{}"),
            revoked.signed("ListKeys", "{}"),
            admin.signed("ListKeys", "{}").setHeader("X-Amz-Target", "TrentService.CreateKey"),
            admin.signed("ListKeys", "{}").header("X-Amz-Target", "TrentService.CreateKey"),
            admin.signed("ListKeys", "{}").POST(HttpRequest.BodyPublishers.ofString("{ }")));

    List<HttpResponse<String>> answers = forgeries.stream().map(admin::send).toList();

    assertThat(answers).extracting(KmsUser::typeOf).containsOnly("UnrecognizedClientException");
    assertThat(answers).extracting(HttpResponse::body).containsOnly(answers.get(0).body());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x-amz-date;x-amz-target",
        "host;x-amz-target",
        "host;x-amz-date",
        "host;host;x-amz-date;x-amz-target",
        "x-amz-date;host;x-amz-target"
      })
  void givenTheseSignedHeaders_whenSent_thenTheSignatureIsIncomplete(String headers) {
    HttpResponse<String> answer =
        admin.send(admin.signed("ListKeys", NOTHING, Instant.now(), headers));

    assertThat(KmsUser.typeOf(answer)).isEqualTo("IncompleteSignatureException");
  }

  @ParameterizedTest
  @CsvSource({"-6, 400", "-4, 200", "4, 200", "6, 400"})
  void givenAnotherClock_whenSigned_thenFiveMinutesAreTaken(int minutes, int code) {
    Instant at = Instant.now().plus(Duration.ofMinutes(minutes));

    HttpResponse<String> answer = admin.send(admin.signed("ListKeys", NOTHING, at, ALL));

    assertThat(answer.statusCode()).isEqualTo(code);
    assertThat(answer.body().contains("Signature expired")).isEqualTo(code == 400);
  }

  @Test
  void givenOnlyTheCertificateOfAnAdministrator_whenAsked_thenASignatureIsMissing() {
    HttpRequest.Builder unsigned =
        plane
            .request("/")
            .header("X-Amz-Target", "TrentService.ListKeys")
            .POST(HttpRequest.BodyPublishers.ofString("{}"));

    assertThat(KmsUser.typeOf(plane.send("admin", unsigned)))
        .isEqualTo("MissingAuthenticationTokenException");
  }

  @Test
  void givenBodyOverTheLimitOfThePlane_whenSent_thenTheErrorHasTheFormOfAws() {
    HttpResponse<String> answer =
        admin.send(admin.signed("Encrypt", new byte[600 << 10], Instant.now(), ALL));

    assertThat(answer.statusCode()).isEqualTo(413);
    assertThat(KmsUser.json(answer).get("__type").asText())
        .isEqualTo("RequestEntityTooLargeException");
  }

  @Test
  void givenNodeThatCannotServe_whenAsked_thenTheCodeSaysToTryAgain() {
    Map<RequestFailure, String> expected =
        Map.of(
            RequestFailure.SHUTTING_DOWN, "503 ServiceUnavailableException",
            RequestFailure.OVERLOADED, "429 ThrottlingException");
    try {
      expected.forEach((failure, error) -> {
        plane.node().refuse(failure);
        HttpResponse<String> answer = admin.send(admin.signed("GenerateRandom", RANDOM));
        assertThat(answer.statusCode() + " " + KmsUser.json(answer).get("__type").asText())
            .isEqualTo(error);
      });
    } finally {
      plane.node().refuse(null);
    }
  }

  @Test
  void givenDamagedHeaders_whenSent_thenEachIsRefusedWith400() {
    Random random = seeded();
    for (int i = 0; i < 150; i++) {
      HttpRequest.Builder request = admin.signed("ListKeys", "{}");
      String name = random.nextInt(4) == 0 ? "X-Amz-Date" : "Authorization";
      StringBuilder text =
          new StringBuilder(request.build().headers().firstValue(name).orElseThrow());
      int at = random.nextInt(text.length());
      if (random.nextBoolean()) {
        text.setLength(at);
      } else {
        text.insert(at, "/,;=09aZ%-".charAt(random.nextInt(10)));
      }

      assertThat(KmsUser.typeOf(admin.send(request.setHeader(name, text.toString()))))
          .matches("(MissingAuthenticationToken|IncompleteSignature|UnrecognizedClient)Exception");
    }
  }

  @Test
  @Tag("slow")
  void givenWrongValuesInGoodRequests_whenSigned_thenNoneIsAnErrorOfTheNode() {
    String key = admin.createKey("{}");
    admin.ask("CreateAlias", "{'AliasName':'alias/a','TargetKeyId':'%s'}", key);
    String id = "KeyId='" + key + "' ";
    List<String> requests =
        List.of(
            "Encrypt " + id + "Plaintext='AA==' EncryptionContext={} EncryptionAlgorithm=null",
            "Decrypt " + id + "CiphertextBlob='AQEAAAAB' GrantTokens=[]",
            "ReEncrypt SourceKeyId=null DestinationKeyId='alias/a' CiphertextBlob='AA=='",
            "GenerateDataKey " + id + "NumberOfBytes=32 KeySpec=null",
            "Sign " + id + "Message='AA==' MessageType='RAW' SigningAlgorithm='ECDSA_SHA_256'",
            "VerifyMac " + id + "Message='AA==' Mac='AA==' MacAlgorithm='HMAC_SHA_256'",
            "CreateKey Description='' Tags=[] KeyUsage=null KeySpec=null Origin=null",
            "TagResource " + id + "Tags=[]",
            "UntagResource " + id + "TagKeys=[]",
            "UpdateKeyDescription " + id + "Description=''",
            "GetKeyLastUsage " + id,
            "ListKeys Limit=1 Marker=null",
            "ListAliases " + id + "Limit=1 Marker=null",
            "ListResourceTags " + id + "Limit=1 Marker=null",
            "UpdateAlias AliasName='alias/a' TargetKeyId='" + key + "'");
    String[] values =
        ("null true -1 0 1e99 4294967297 '' '/' 'a/b/c' 'alias/' 'arn:' '\\u0000' '\\ud800' 'é' []"
                + " [null] [{}] {} {'a':1} {'\\ud800':''} [{'TagKey':'A','TagValue':''}] { 'AA=='"
                + " 'arn:aws:kms:A:000000000000:alias/a' '"
                + "a".repeat(2_000)
                + "'")
            .split(" ", -1);
    Random random = seeded();
    for (int i = 0; i < 400; i++) {
      String[] parts = requests.get(i % requests.size()).strip().split(" ", -1);
      int wrong = 1 + random.nextInt(parts.length - 1);
      parts[wrong] = parts[wrong].split("=", 2)[0] + "=" + values[random.nextInt(values.length)];
      String body =
          Stream.of(parts)
              .skip(1)
              .map(field -> "'" + field.replaceFirst("=", "':"))
              .collect(Collectors.joining(",", "{", "}"));

      HttpResponse<String> answer = admin.send(admin.signed(parts[0], body));

      assertThat(answer.statusCode()).as(parts[0] + body).isIn(200, 400);
      assertThat(answer.body()).doesNotContain("java.");
    }
  }

  private static Random seeded() {
    long seed = Seeds.first();
    System.out.println("seed " + seed);
    return new Random(seed);
  }
}
