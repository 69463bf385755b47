// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.kms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.runtime.config.KmsSettings;
import io.quorumkeep.node.runtime.config.SealYaml;
import io.quorumkeep.node.runtime.http.SigV4;
import io.quorumkeep.node.runtime.time.TimeSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** One versioned key behind the APIs of all four services and their logins, on loopback. */
public final class FakeKms implements AutoCloseable, TimeSource {
  static final String TOKEN = "access-token-0123456789abcdef";
  static final String JWT = "header.claims-0123456789+abcdef.signature";
  static final String AWS_SECRET = "secret/access+key";

  private static final String IMDS_ROLES = "GET /latest/meta-data/iam/security-credentials/";

  enum Fault {
    NONE,
    HANG,
    DISCONNECT,
    NOT_FOUND,
    THROTTLE,
    THROTTLE_AS_AWS,
    UNAVAILABLE,
    REDIRECT,
    HTML,
    EMPTY,
    OVERSIZED,
    ECHO,
    DENY_DECRYPT,
    WRONG_PLAINTEXT
  }

  final List<String> requests = new CopyOnWriteArrayList<>();
  final AtomicInteger connectionsToDrop = new AtomicInteger();
  volatile Fault fault = Fault.NONE;
  volatile int version = 1;
  volatile int minVersion = 1;
  volatile String tokenData = "'ttl': 0";
  volatile Runnable onRequest = () -> {};

  private final Map<ByteString, Entry> entries = new ConcurrentHashMap<>();
  private final SystemEntropy entropy = new SystemEntropy();
  private final AtomicLong nanos = new AtomicLong();
  private final Path directory;
  private final HttpServer server;

  private record Entry(int version, ByteString plaintext) {}

  public FakeKms(Path directory) throws IOException {
    this.directory = directory;
    Files.writeString(directory.resolve("token"), "\uFEFF" + TOKEN + "\r\n");
    Files.writeString(directory.resolve("jwt"), JWT);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  public KmsSeal seal(String kind) {
    return seal(kind, Map.of(), Duration.ofSeconds(30));
  }

  KmsSeal seal(String kind, Map<String, String> environment, Duration timeout) {
    KmsSettings read = SealYaml.read(directory, SealYaml.line(kind, url()));
    KmsSettings settings = new KmsSettings(read.keys(), timeout, read.checkInterval());
    return KmsSeal.allOf(settings, environment, entropy, this).get(0);
  }

  /** Writes what it has encrypted to a file, so that a later run can decrypt it. */
  public void save(Path file) throws IOException {
    Stream<String> lines =
        entries.entrySet().stream()
            .map(each ->
                String.join(
                    " ",
                    HexFormat.of().formatHex(each.getKey().toByteArray()),
                    Integer.toString(each.getValue().version()),
                    HexFormat.of().formatHex(each.getValue().plaintext().toByteArray())));
    Files.write(file, lines.sorted().toList());
  }

  /** Reads a file of {@link #save}. */
  public void load(Path file) throws IOException {
    for (String line : Files.readAllLines(file)) {
      String[] parts = line.split(" ", -1);
      entries.put(
          ByteString.fromHex(parts[0]),
          new Entry(Integer.parseInt(parts[1]), ByteString.fromHex(parts[2])));
    }
  }

  @Override
  public Instant now() {
    return Instant.EPOCH;
  }

  @Override
  public long nanos() {
    return nanos.get();
  }

  /** Advances the clock of its seals, so that they call again after a failure. */
  void passBackoff() {
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
  }

  private void handle(HttpExchange http) throws IOException {
    String route = http.getRequestMethod() + " " + http.getRequestURI().getPath();
    byte[] body = http.getRequestBody().readAllBytes();
    requests.add(route);
    onRequest.run();
    try {
      switch (connectionsToDrop.getAndUpdate(n -> Math.max(0, n - 1)) > 0
          ? Fault.DISCONNECT
          : fault) {
        case HANG -> {}
        case DISCONNECT -> http.close();
        case NOT_FOUND -> respond(http, 404, "{'errors': ['no handler']}");
        case THROTTLE -> respond(http, 429, "slow down");
        case THROTTLE_AS_AWS -> respond(http, 400, "{'__type': 'ThrottlingException'}");
        case UNAVAILABLE -> respond(http, 503, "try again");
        case REDIRECT -> {
          http.getResponseHeaders().add("Location", url() + "/elsewhere");
          respond(http, 307, "moved");
        }
        case HTML -> respond(http, 200, "<html>Sign in</html>");
        case EMPTY -> respond(http, 200, "{}");
        case OVERSIZED -> respond(http, 200, " ".repeat(70_000));
        case ECHO -> respond(http, 400, "bad\ntoken=" + header(http, "X-Vault-Token") + ".");
        default -> respond(http, 200, route(route, http, body));
      }
    } catch (AssertionError e) {
      respond(http, 403, String.valueOf(e.getMessage()));
    }
  }

  private String route(String route, HttpExchange http, byte[] body) {
    if (http.getRequestHeaders().containsKey("X-Amz-Target")) {
      return aws(http, body);
    }
    if (route.startsWith("POST /v1/" + SealYaml.GCP_KEY + ":")) {
      return gcp(route, http, JsonValue.parse(body));
    }
    if (route.startsWith("POST /keys/unseal/")) {
      return azure(route, http, JsonValue.parse(body));
    }
    if (route.equals("GET /v1/auth/token/lookup-self")) {
      assertThat(header(http, "X-Vault-Token")).isEqualTo(TOKEN);
      return "{'data': {" + tokenData + "}}";
    }
    if (route.startsWith("POST /v1/")) {
      return transit(route, http, JsonValue.parse(body));
    }
    String form = new String(body, UTF_8);
    return route.matches(".* /(computeMetadata|metadata|tenant)/.*")
        ? oauthLogin(route, http, form)
        : awsLogin(route, http, form);
  }

  private String transit(String route, HttpExchange http, JsonValue json) {
    assertThat(header(http, "X-Vault-Token")).isEqualTo(TOKEN);
    assertThat(header(http, "X-Vault-Namespace")).isEqualTo("team");
    if (route.endsWith("/transit/encrypt/unseal")) {
      return "{'data': {'ciphertext': 'vault:v"
          + version
          + ":"
          + encrypt(json.get("plaintext"), 16)
          + "'}}";
    }
    assertThat(route).endsWith("/transit/decrypt/unseal");
    String ciphertext = json.get("ciphertext").text().replaceFirst("vault:v[0-9]+:", "");
    return "{'data': {'plaintext': '" + decrypt(JsonValue.of("", ciphertext)) + "'}}";
  }

  private String aws(HttpExchange http, byte[] body) {
    String names = "content-type;host;x-amz-date;x-amz-security-token;x-amz-target";
    SortedMap<String, String> signed = new TreeMap<>();
    Stream.of(names.split(";", -1)).forEach(name -> signed.put(name, header(http, name)));
    String date = header(http, "X-Amz-Date");
    String scope = date.substring(0, 8) + "/eu-west-1/kms/aws4_request";
    byte[] signature = new SigV4(date, scope, signed, body).sign(AWS_SECRET.getBytes(UTF_8));
    assertThat(header(http, "Authorization"))
        .isEqualTo(
            "AWS4-HMAC-SHA256 Credential=ID/%s, SignedHeaders=%s, Signature=%s",
            scope, names, HexFormat.of().formatHex(signature));
    assertThat(signed).containsValues(TOKEN, "application/x-amz-json-1.1");
    JsonValue json = JsonValue.parse(body);
    assertThat(json.get("KeyId").text()).isEqualTo(SealYaml.AWS_KEY);
    assertThat(json.get("EncryptionContext").get("quorumkeep").text()).isEqualTo("root-key");
    if (signed.containsValue("TrentService.Encrypt")) {
      return "{'CiphertextBlob': '" + encrypt(json.get("Plaintext"), 184) + "'}";
    }
    assertThat(signed).containsValue("TrentService.Decrypt");
    return "{'Plaintext': '" + decrypt(json.get("CiphertextBlob")) + "'}";
  }

  private String gcp(String route, HttpExchange http, JsonValue json) {
    assertThat(header(http, "Authorization")).isEqualTo("Bearer " + TOKEN);
    if (route.endsWith(":encrypt")) {
      String name = SealYaml.GCP_KEY + "/cryptoKeyVersions/" + version;
      return "{'name': '" + name + "', 'ciphertext': '" + encrypt(json.get("plaintext"), 16) + "'}";
    }
    assertThat(route).endsWith(":decrypt");
    return "{'plaintext': '" + decrypt(json.get("ciphertext")) + "'}";
  }

  private String azure(String route, HttpExchange http, JsonValue json) {
    assertThat(header(http, "Authorization")).isEqualTo("Bearer " + TOKEN);
    assertThat(http.getRequestURI()).hasQuery("api-version=7.4");
    assertThat(json.get("alg").text()).isEqualTo("RSA-OAEP-256");
    JsonValue value = json.get("value");
    assertThat(value.text()).matches("[\\w-]+");
    boolean wraps = route.endsWith("//wrapkey");
    if (!wraps) {
      assertThat(route).endsWith("/" + entry(value).version() + "/unwrapkey");
    }
    String result =
        (wraps ? encrypt(value, 512) : decrypt(value))
            .replace('+', '-')
            .replace('/', '_')
            .replace("=", "");
    return "{'kid': '" + SealYaml.AZURE_KEY + "/" + version + "', 'value': '" + result + "'}";
  }

  private static String oauthLogin(String route, HttpExchange http, String form) {
    switch (route) {
      case "GET /computeMetadata/v1/instance/service-accounts/default/token" ->
          assertThat(header(http, "Metadata-Flavor")).isEqualTo("Google");
      case "GET /metadata/identity/oauth2/token" -> {
        assertThat(header(http, "Metadata")).isEqualTo("true");
        assertThat(http.getRequestURI())
            .hasParameter("api-version", "2018-02-01")
            .hasParameter("resource", "https://vault.invalid");
      }
      case "POST /tenant/oauth2/v2.0/token" ->
          assertThat(fields(form))
              .containsOnly(
                  "grant_type=client_credentials",
                  "client_id=app",
                  "scope=https://vault.invalid/.default",
                  "client_assertion_type=urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
                  "client_assertion=" + JWT);
      default -> throw new AssertionError(route);
    }
    return "{'access_token': '" + TOKEN + "', 'token_type': 'Bearer', 'expires_in': 3599}";
  }

  private static String awsLogin(String route, HttpExchange http, String form) {
    switch (route) {
      case "POST /" -> {
        assertThat(fields(form))
            .contains(
                "Action=AssumeRoleWithWebIdentity", "RoleArn=role", "WebIdentityToken=" + JWT);
        return "<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult>"
            + "<Credentials><AccessKeyId>ID</AccessKeyId>"
            + ("<SecretAccessKey>" + AWS_SECRET + "</SecretAccessKey>")
            + ("<SessionToken>" + TOKEN + "</SessionToken>")
            + "<Expiration>2999-01-01T00:00:00Z</Expiration></Credentials>"
            + "</AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>";
      }
      case "PUT /latest/api/token" -> {
        assertThat(header(http, "X-aws-ec2-metadata-token-ttl-seconds")).containsOnlyDigits();
        return "imds";
      }
      case IMDS_ROLES, IMDS_ROLES + "node" ->
          assertThat(header(http, "X-aws-ec2-metadata-token")).isEqualTo("imds");
      case "GET /v1/credentials" -> assertThat(header(http, "Authorization")).isEqualTo(JWT);
      default -> throw new AssertionError(route);
    }
    return route.equals(IMDS_ROLES)
        ? "node"
        : "{'Expiration': '2999-01-01T00:00:00Z', 'AccessKeyId': 'ID', 'SecretAccessKey': '"
            + AWS_SECRET
            + "', 'Token': '"
            + TOKEN
            + "'}";
  }

  private String encrypt(JsonValue plaintext, int length) {
    byte[] handle = entropy.bytes(length);
    entries.put(ByteString.copyFrom(handle), new Entry(version, plaintext.base64()));
    return Base64.getEncoder().encodeToString(handle);
  }

  private String decrypt(JsonValue ciphertext) {
    assertThat(fault).withFailMessage("permission denied").isNotEqualTo(Fault.DENY_DECRYPT);
    byte[] plaintext = entry(ciphertext).plaintext().toByteArray();
    return Base64.getEncoder()
        .encodeToString(fault == Fault.WRONG_PLAINTEXT ? new byte[32] : plaintext);
  }

  private Entry entry(JsonValue ciphertext) {
    Entry entry = entries.get(ciphertext.base64());
    if (entry == null || entry.version() < minVersion) {
      throw new AssertionError("invalid ciphertext or retired version");
    }
    return entry;
  }

  private static String[] fields(String form) {
    return URLDecoder.decode(form, UTF_8).split("&", -1);
  }

  private static String header(HttpExchange http, String name) {
    return String.valueOf(http.getRequestHeaders().getFirst(name));
  }

  private static void respond(HttpExchange http, int status, String text) throws IOException {
    try (http) {
      byte[] body = text.replace('\'', '"').getBytes(UTF_8);
      // On a reused connection, this server would wait for a delayed ACK in each response.
      http.getResponseHeaders().add("Connection", "close");
      http.sendResponseHeaders(status, body.length);
      http.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
