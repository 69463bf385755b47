// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Message;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateCredentialResponse;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.Permission;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Somebody with a credential, who signs requests as the documentation of AWS says. */
public record KmsUser(HttpFixture plane, String id, String secret, String region) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Makes a credential for the principal of this name. That of "admin" may do everything. */
  public static KmsUser of(HttpFixture plane, String name) {
    CreateCredentialRequest request =
        CreateCredentialRequest.newBuilder()
            .setCredentialId(name)
            .setPrincipal(principal(name))
            .build();
    String secret =
        asAdmin(plane, request, (CreateCredentialResponse made) -> made.getSecret().toStringUtf8());
    return new KmsUser(plane, name, secret, "pay");
  }

  static String principal(String name) {
    return "spiffe://quorumkeep.test/" + name;
  }

  /** Asks the gateway without a protocol adapter. */
  static <A extends Message, T> T asAdmin(
      HttpFixture plane, Message request, Function<A, T> reader) {
    Origin admin = new Origin(SingleNode.ADMIN, "127.0.0.1:1");
    return plane.node().gateway().answer(admin, Patience.LIMIT, request, reader).join();
  }

  void asAdmin(Message.Builder request) {
    var unused = asAdmin(plane, request.build(), Function.<Message>identity());
  }

  <A extends Message> A asAdmin(Message.Builder request, Class<A> answer) {
    return answer.cast(asAdmin(plane, request.build(), Function.<Message>identity()));
  }

  KmsUser in(String namespace) {
    return new KmsUser(plane, id, secret, namespace);
  }

  /** A grant for this user, which is not made yet. */
  CreateGrantRequest.Builder grant(String resource, Permission... permissions) {
    return CreateGrantRequest.newBuilder()
        .setGrantId(UUID.randomUUID().toString())
        .setPrincipal(principal(id))
        .setEffect(Effect.EFFECT_ALLOW)
        .setResource("namespaces/" + region + "/keys/" + resource)
        .addAllPermissions(List.of(permissions));
  }

  AuditRecord lastRecord() {
    ListAuditRecordsResponse found =
        asAdmin(
            ListAuditRecordsRequest.newBuilder()
                .setPrincipal(principal(id))
                .setNewestFirst(true)
                .setPageSize(2),
            ListAuditRecordsResponse.class);
    // To read the trail leaves a record too.
    return found.getRecordsList().stream()
        .filter(record -> !record.getOperation().equals("READ_AUDIT"))
        .findFirst()
        .orElseThrow();
  }

  /** The response to an action that must succeed. In the body, ' stands for a double quote. */
  JsonNode ask(String action, String body, Object... values) {
    HttpResponse<String> answer = send(signed(action, body, values));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return json(answer);
  }

  /** The type of the error of an action that must fail. */
  String refusal(String action, String body, Object... values) {
    return typeOf(send(signed(action, body, values)));
  }

  /** Creates a key, and returns its id. */
  String createKey(String body) {
    return ask("CreateKey", body).at("/KeyMetadata/KeyId").asText();
  }

  static String typeOf(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
    return json(answer).get("__type").asText();
  }

  static JsonNode json(HttpResponse<String> answer) {
    try {
      return JSON.readTree(answer.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public HttpResponse<String> send(HttpRequest.Builder request) {
    return plane.send("", request);
  }

  @SuppressWarnings("AnnotateFormatMethod") // That would take the first string for the format.
  public HttpRequest.Builder signed(String action, String body, Object... values) {
    String json = String.format(Locale.ROOT, body, values).replace('\'', '"');
    return signed(
        action,
        json.getBytes(StandardCharsets.UTF_8),
        Instant.now(),
        "host;x-amz-date;x-amz-target");
  }

  HttpRequest.Builder signed(String action, byte[] body, Instant at, String headers) {
    return signed("kms", action, body, at, headers)
        .header("X-Amz-Target", "TrentService." + action);
  }

  HttpRequest.Builder signedForSts(String form) {
    return signed("sts", "", bytes(form), Instant.now(), "host;x-amz-date");
  }

  private HttpRequest.Builder signed(
      String service, String action, byte[] body, Instant at, String headers) {
    String time = TIME.format(at);
    Map<String, String> values =
        Map.of(
            "host", "127.0.0.1:" + plane.port(),
            "x-amz-date", time,
            "x-amz-target", "TrentService." + action);
    StringBuilder canonical = new StringBuilder("POST\n/\n\n");
    for (String name : headers.split(";", -1)) {
      canonical.append(name).append(':').append(values.get(name)).append('\n');
    }
    canonical.append('\n').append(headers).append('\n').append(sha256(body));
    String scope = time.substring(0, 8) + "/" + region + "/" + service + "/aws4_request";
    byte[] key = bytes("AWS4" + secret);
    for (String part : scope.split("/", -1)) {
      key = hmac(key, part);
    }
    String text = String.join("\n", "AWS4-HMAC-SHA256", time, scope, sha256(bytes(canonical)));
    return plane
        .request("/")
        .header("X-Amz-Date", time)
        .header(
            "Authorization",
            ("AWS4-HMAC-SHA256 Credential=" + id + "/" + scope + ", SignedHeaders=" + headers)
                + (", Signature=" + HexFormat.of().formatHex(hmac(key, text))))
        .POST(HttpRequest.BodyPublishers.ofByteArray(body));
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(bytes(text));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String sha256(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  static byte[] bytes(CharSequence text) {
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return id;
  }
}
