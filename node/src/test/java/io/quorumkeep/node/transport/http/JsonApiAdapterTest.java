// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.http.JsonMessages;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.http.Route;
import io.quorumkeep.http.Routes;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.grpc.ApiMethods;
import io.quorumkeep.testing.Seeds;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonApiAdapterTest {
  private static final List<Route> ROUTES = new Routes().all();
  private static final String KEYS = "/v1/namespaces/shop/keys";
  private static final Pattern VARIABLE = Pattern.compile("\\{([a-z_.]+)[^}]*}");

  /** A node answers these alone, or they are about the caller's own login. */
  static final String WITHOUT_GRANT =
      "Unseal|GetSealStatus|GetNodeStatus|ReadBackup|CheckLeases|GetCaller|(Create|Get|Renew)Token";

  private static HttpFixture http;

  @BeforeAll
  static void start(@TempDir Path directory) {
    http = HttpFixture.of(SingleNode.start(), directory);
    ok(post(KEYS, "{\"keyId\":\"card\",\"algorithm\":\"KEY_ALGORITHM_AES_256\"}"));
  }

  @AfterAll
  static void stop() {
    http.close();
  }

  @Test
  void givenAKey_whenDataIsEncryptedAndDecrypted_thenItIsBackAndTheRecordNamesTheAdapter() {
    JsonValue made = ok(post(KEYS + "/card:encrypt", "{\"plaintext\":\"aHVzaA\"}"));
    String ciphertext = made.get("ciphertext").text();
    JsonValue opened = ok(post("/v1/keys:decrypt", "{\"ciphertext\":\"" + ciphertext + "\"}"));

    assertThat(made.get("name").text()).isEqualTo("namespaces/shop/keys/card/versions/1");
    assertThat(opened.get("plaintext").base64().toStringUtf8()).isEqualTo("hush");
    String record = "/v1/auditRecords?pageSize=1&fromSequence=" + made.get("auditSequence").text();
    assertThat(http.send("admin", http.request(record)).body())
        .contains("ENCRYPT", "{\"name\":\"front\",\"value\":\"json\"}");
  }

  @Test
  @Tag("slow")
  void givenEveryUnaryMethod_whenAskedWithoutARightOrAnIdentity_thenItIsRefused() {
    for (Route route : ROUTES) {
      String method = route.schema().getName();
      Asked asked = wellFormed(route);

      HttpResponse<String> answer = http.send("nobody", asked.request());

      assertThat(http.send("", asked.request()).statusCode()).as(method).isEqualTo(401);
      if (method.matches("Compute|BatchRetrieveKeys|BatchCreateKeys")) {
        assertThat(answer.body()).as(method).contains("\"reason\":\"PERMISSION_DENIED\"");
      } else if (method.matches(WITHOUT_GRANT)) {
        assertThat(answer.statusCode()).as(method).isIn(200, 400, 404);
        assertThat(answer.body()).as(method).doesNotContain("PATH_UNKNOWN");
      } else {
        assertThat(outcome(answer)).as(method).isEqualTo("403 PERMISSION_DENIED");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET    | /v1/namespaces/shop/keys/none |                              | 404 KEY_NOT_FOUND
          GET    | /v2/keys                      |                              | 404 PATH_UNKNOWN
          DELETE | /v1/namespaces/shop/keys/card |                              | 405 VERB_NOT_ALLOWED
          POST   | /openapi.json                 |                              | 405 VERB_NOT_ALLOWED
          POST   | /v1/namespaces/shop/keys      | {"keyId":[]}                 | 400 INVALID_ARGUMENT
          POST   | /v1/namespaces/shop/keys      | {"keyId":"card","algorithm":2} | 409 KEY_ALREADY_EXISTS
          """)
  void givenAWrongRequest_whenSent_thenCodeAndReasonSayWhy(
      String verb, String path, String body, String outcome) {
    Asked asked = new Asked(verb, path, body == null ? "" : body);

    assertThat(outcome(http.send("admin", asked.request()))).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Origin         | https://shop.example              | 403 ORIGIN_FOREIGN
          Origin         | null                              | 403 ORIGIN_FOREIGN
          Sec-Fetch-Site | same-site                         | 403 ORIGIN_FOREIGN
          Content-Type   | text/plain; application/json      | 415 NOT_JSON
          Content-Type   | application/x-www-form-urlencoded | 415 NOT_JSON
          Authorization  | Basic YTpi                        | 401 INVALID_IDENTITY
          Authorization  | Bearer qkt_00                     | 401 INVALID_IDENTITY
          Authorization  | Bearer a.b.c                      | 401 INVALID_IDENTITY
          """)
  void givenAGoodCertificateAndABadHeader_whenSent_thenNothingIsDone(
      String name, String value, String outcome) {
    HttpResponse<String> answer =
        http.send("admin", post(KEYS + "/card:rotate", "").setHeader(name, value));

    assertThat(outcome(answer)).isEqualTo(outcome);
    assertThat(answer.headers().firstValue("WWW-Authenticate").isPresent())
        .isEqualTo(answer.statusCode() == 401);
    JsonValue key = ok(http.request(KEYS + "/card").header("Sec-Fetch-Site", "none")).get("key");
    assertThat(key.get("currentVersion").number(0)).isEqualTo(1);
  }

  @Test
  void givenAToken_whenShown_thenItAloneCountsUntilItIsRevoked() {
    String bearer = "bearer " + ok(post("/v1/tokens", "")).get("secret").base64().toStringUtf8();
    HttpRequest.Builder read = http.request(KEYS + "/card").header("Authorization", bearer);

    assertThat(outcome(http.send("", read))).isEqualTo("200");
    assertThat(outcome(http.send("nobody", read))).isEqualTo("200");

    ok(post("/v1/token:revoke", "").header("Authorization", bearer));

    assertThat(http.send("admin", read).statusCode()).isEqualTo(401);
  }

  @Test
  void givenNoIdentity_whenTheDescriptionIsAskedTwice_thenItIsThatOfTheDocs() throws IOException {
    String file = Files.readString(Path.of("..", "docs", "openapi.json"));
    for (int i = 0; i < 2; i++) {
      assertThat(http.send("", http.request("/openapi.json")).body().equals(file)).isTrue();
    }
  }

  @Test
  @Tag("slow")
  void givenDamagedRequestsOfEveryMethod_whenSent_thenNoneIsAFaultOfTheServer(@TempDir Path tls) {
    long seed = Seeds.first();
    Random random = new Random(seed);
    try (HttpFixture own = HttpFixture.of(SingleNode.start(), tls)) {
      // The key that the well-formed requests are about.
      Asked create =
          new Asked("POST", "/v1/namespaces/any/keys", "{\"keyId\":\"thing\",\"algorithm\":2}");
      assertThat(outcome(own.send("admin", create.request(own)))).isEqualTo("200");
      for (Route route : ROUTES) {
        Asked good = wellFormed(route);
        // A sealed cluster would look at no other request.
        String caller = route.schema().getName().equals("Seal") ? "nobody" : "admin";
        for (int i = 0; i < Integer.getInteger("quorumkeep.rounds", 8); i++) {
          Asked bad = good.damaged(random);

          HttpResponse<String> answer = own.send(caller, bad.request(own));

          assertThat(answer.statusCode())
              .as("seed %d: %s gets %s", seed, bad, answer.body())
              .isLessThan(500);
          assertThat(answer.body()).doesNotContain("Exception", "java.");
        }
      }
    }
  }

  private record Asked(String verb, String target, String body) {
    private static final Pattern JSON_VALUE =
        Pattern.compile("(?<=:)(\"[^\"]*\"|\\w+|\\[(\"\\d+\")?])");
    private static final Pattern WORD = Pattern.compile("(?<=[=/])[\\w.%-]*");
    private static final List<String> VALUES =
        List.of(
            ("null [] {} [null] [{}] true -1 0 1e99 0.5 2147483647 99 \"\" \"\\ud800\" \"\\u0000\""
                    + " \"-9223372036854775808\" \"AAAA\" \"*\" \"namespaces//keys/\""
                    + " \"-1s\" \" , }")
                .split(" ", -1));
    private static final List<String> WORDS =
        List.of("", "-1", "%00", "%ff", "%2F", "*", "99999999999999999999", "a".repeat(300), "a&b");

    HttpRequest.Builder request() {
      return request(http);
    }

    HttpRequest.Builder request(HttpFixture to) {
      return to.request(target)
          .header("Content-Type", "application/json; charset=utf-8")
          .method(verb, HttpRequest.BodyPublishers.ofString(body));
    }

    Asked damaged(Random random) {
      return body.length() > 2 && random.nextInt(4) > 0
          ? new Asked(verb, target, replaceOne(body, JSON_VALUE, VALUES, random))
          : new Asked(verb, replaceOne(target, WORD, WORDS, random), body);
    }

    private static String replaceOne(String text, Pattern part, List<String> by, Random random) {
      var parts = part.matcher(text).results().toList();
      var one = parts.get(random.nextInt(parts.size()));
      return text.substring(0, one.start())
          + by.get(random.nextInt(by.size()))
          + text.substring(one.end());
    }
  }

  private static Asked wellFormed(Route route) {
    byte[] json = JsonMessages.write(wellFormedMessage(route));
    JsonValue fields = JsonValue.parse(json);
    Matcher variable = VARIABLE.matcher(route.path());
    String path = route.path();
    if (variable.find()) {
      JsonValue name = fields;
      for (String step : variable.group(1).split("\\.", -1)) {
        name = name.get(step);
      }
      path = variable.replaceFirst(name.text());
    }
    if (route.hasBody()) {
      return new Asked(route.verb(), path, new String(json, UTF_8));
    }
    List<String> query = new ArrayList<>();
    fields.fields().forEach((name, value) -> addParameters(query, name, value));
    return new Asked(route.verb(), path + "?" + String.join("&", query), "");
  }

  private static Message wellFormedMessage(Route route) {
    try {
      return ((MethodDescriptor.PrototypeMarshaller<Message>) route.method().getRequestMarshaller())
          .getMessagePrototype()
          .getParserForType()
          .parseFrom(ApiMethods.wellFormed(route.method()));
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private static void addParameters(List<String> query, String name, JsonValue value) {
    switch (value.kind()) {
      case OBJECT -> value.fields().forEach((n, v) -> addParameters(query, name + "." + n, v));
      case LIST -> value.list().forEach(item -> addParameters(query, name, item));
      default -> query.add(name + "=" + URLEncoder.encode(value.text(), UTF_8));
    }
  }

  private static HttpRequest.Builder post(String path, String body) {
    return new Asked("POST", path, body).request();
  }

  private static JsonValue ok(HttpRequest.Builder request) {
    HttpResponse<String> answer = http.send("admin", request);
    assertThat(outcome(answer)).isEqualTo("200");
    assertThat(answer.headers().firstValue("Cache-Control")).contains("no-store");
    return JsonValue.parse(answer.body().getBytes(UTF_8));
  }

  private static String outcome(HttpResponse<String> answer) {
    if (answer.statusCode() == 200) {
      return "200";
    }
    JsonValue status = JsonValue.parse(answer.body().getBytes(UTF_8));
    return answer.statusCode() + " " + status.get("details").list().get(0).get("reason").text();
  }
}
