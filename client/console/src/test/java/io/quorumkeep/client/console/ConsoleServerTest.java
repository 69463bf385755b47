// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.Route;
import io.quorumkeep.http.Routes;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.SuspendKeyRequest;
import io.quorumkeep.v1.SuspendKeyResponse;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console from a plain socket, which can send what a client library would not. */
class ConsoleServerTest {
  private static final String PRINCIPAL = "spiffe://quorumkeep.test/ada";
  private static final String KEY = "namespaces/pay/keys/card";

  private static FakeCluster cluster;
  private static QuorumkeepClient client;
  private ConsoleServer server;

  @BeforeAll
  static void startCluster(@TempDir Path directory) {
    cluster = FakeCluster.start(directory, 1);
    client = cluster.client().maxAttempts(1).adminDeadline(Duration.ofMinutes(1)).build();
  }

  @AfterAll
  static void stopCluster() {
    client.close();
    cluster.close();
  }

  @BeforeEach
  void start() throws IOException {
    server = ConsoleServer.start(client.admin(), PRINCIPAL, 0);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void givenTheSecret_whenAPageAsks_thenItGetsJsonUnderAStrictPolicy() throws IOException {
    cluster
        .node(0)
        .answer("GetKey", GetKeyResponse.newBuilder().setKey(FakeResponses.key(KEY)).build());

    assertThat(ask("GET /v1/" + KEY, ""))
        .startsWith("HTTP/1.1 200")
        .contains("Content-Security-Policy: default-src 'none';", "frame-ancestors 'none'")
        .contains("Cache-Control: no-store", "{\"key\":{\"name\":\"" + KEY + "\"")
        .doesNotContain("unsafe-", "Access-Control-");
    assertThat(ask("GET /console/session", "")).endsWith("{\"principal\":\"" + PRINCIPAL + "\"}");
  }

  @Test
  void givenAChange_whenPosted_thenTheClusterGetsItWithARequestId() throws IOException {
    cluster.node(0).answer("SuspendKey", SuspendKeyResponse.getDefaultInstance());

    assertThat(ask("POST /v1/" + KEY + ":suspend", "{\"reason\":\"geprüft\"}")).endsWith("{}");

    assertThat(cluster.requests(SuspendKeyRequest.class))
        .singleElement()
        .satisfies(request -> {
          assertThat(request.getName()).isEqualTo(KEY);
          assertThat(request.getReason()).isEqualTo("geprüft");
          assertThat(request.getRequestId()).hasSize(36);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "PERMISSION_DENIED, 403", "NOT_FOUND, 404", "FAILED_PRECONDITION, 400",
    "ALREADY_EXISTS, 409", "RESOURCE_EXHAUSTED, 429", "UNAVAILABLE, 503"
  })
  void givenARefusal_whenPassedOn_thenItIsAStatusWithItsCode(Code code, int http)
      throws IOException {
    cluster.node(0).refuse("GetKey", FakeErrors.of(code, "SOME_REASON", "some words"));

    String answer = ask("GET /v1/" + KEY, "");

    assertThat(answer).startsWith("HTTP/1.1 " + http).contains("\"reason\":\"SOME_REASON\"");
    var status = JsonParser.parseString(answer.substring(answer.indexOf('{'))).getAsJsonObject();
    assertThat(status.get("code").getAsInt()).isEqualTo(code.value());
    assertThat(status.get("message").getAsString()).contains("some words");
  }

  @Test
  void givenNoSecretOrThatOfAnotherSession_whenAsking_thenTheClusterHearsNothing()
      throws IOException {
    int before = cluster.requests(Message.class).size();
    try (ConsoleServer other = ConsoleServer.start(client.admin(), PRINCIPAL, 0)) {
      for (String secret : List.of("", "Authorization: Bearer \r\n", bearer(other))) {
        for (String path : List.of("/v1/grants", "/v1:generateRandomBytes", "/console/session")) {
          assertThat(send("GET " + path, host() + secret, ""))
              .startsWith("HTTP/1.1 403")
              .contains("SESSION_UNKNOWN");
        }
      }
    }
    assertThat(cluster.requests(Message.class)).hasSize(before);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 421",
    "Host: example.org:PORT|, 421",
    "Host: 127.0.0.1.example.org:PORT|, 421",
    "Host: 127.0.0.1|, 421",
    "Host: localhost:PORT|Origin: null|, 403",
    "Host: localhost:PORT|Origin: http://example.org|, 403",
    "Host: localhost:PORT|Origin: http://localhost:1|, 403",
    "Host: localhost:PORT|Origin: http://localhost:PORT|, 200",
  })
  void givenHostAndOrigin_whenAsking_thenOnlyTheOwnAreServed(String headers, int http)
      throws IOException {
    String lines = headers.replace("PORT", Integer.toString(port())).replace("|", "\r\n");

    for (String path : List.of("/console/session", "/lib/preact.js")) {
      assertThat(send("GET " + path, lines + bearer(server), "")).startsWith("HTTP/1.1 " + http);
    }
  }

  @Test
  void givenEveryMethod_whenChecked_thenJustThoseWithMaterialAreRefused() {
    assertThat(new Routes().all().stream().filter(ConsoleServerTest::isRefused))
        .extracting(route -> route.schema().getName())
        .containsExactlyInAnyOrder(
            ("RetrieveKey BatchRetrieveKeys GenerateRandomBytes Unseal GetImage RecoverKeyVersion"
                    + " CreateBackup ReadBackup ReadLog Encrypt Decrypt ReEncrypt GenerateDataKey"
                    + " GenerateDataKeyPair WrapKey UnwrapKey Sign Verify GenerateMac VerifyMac"
                    + " DeriveKey AgreeKey Encapsulate Decapsulate ImportMaterial ExportKey"
                    + " Compute CheckLeases CreateCredential RotateCredential CreateToken"
                    + " ValidateChanges DryRunChanges BatchCreateKeys PlanRecovery")
                .split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/namespaces/pay/keys/card:retrieve, {}",
    "/v1/namespaces/pay/keys, {\"sealedMaterial\":\"AAAA\"}",
    "/v1/namespaces/pay/keys/card:rotate, {\"sealedMaterial\":\"AAAA\"}"
  })
  void givenMaterial_whenAskedForOrSent_thenTheClusterHearsNothing(String path, String body)
      throws IOException {
    int before = cluster.requests(Message.class).size();

    assertThat(ask("POST " + path, body)).startsWith("HTTP/1.1 403").contains("NOT_IN_CONSOLE");
    assertThat(cluster.requests(Message.class)).hasSize(before);
  }

  @Test
  void givenTheLibraries_whenLoadedWithoutSecret_thenTheyNeedNoImportMap() throws IOException {
    assertThat(send("GET /lib/hooks.js", host(), ""))
        .contains("text/javascript", "from\"./preact.js\"", "useState")
        .doesNotContain("from\"preact\"", "sourceMappingURL");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/ConsoleServer.class",
        "/../console/index.html",
        "/%2e%2e/console/index.html",
        "//io/quorumkeep/client/console/index.html",
        "/missing.js",
        "/console/missing",
        "/v1/missing",
        "*"
      })
  void givenAnotherPath_whenAsked_thenNothingIsFound(String path) throws IOException {
    assertThat(ask("GET " + path, "")).startsWith("HTTP/1.1 404").contains("PATH_UNKNOWN");
  }

  @Test
  void givenBadRequests_whenSent_thenEachGetsItsCode() throws IOException {
    assertThat(ask("PUT /v1/grants", "")).startsWith("HTTP/1.1 405").contains("Allow: GET, POST");
    assertThat(ask("POST /", "")).startsWith("HTTP/1.1 405");
    assertThat(ask("GET /v1/grants?pageToken=%zz", "")).startsWith("HTTP/1.1 400");
    assertThat(ask("POST /v1/grants", "{")).startsWith("HTTP/1.1 400");
    assertThat(ask("GET /" + "a".repeat(17_000), "")).contains(" 400 ");
    assertThat(ask("POST /v1/grants", " ".repeat(BrowserConnection.MAX_BODY_BYTES + 1)))
        .startsWith("HTTP/1.1 413");
  }

  @Test
  void givenACallThatWaits_whenTheBrowserLeaves_thenItIsCancelled() throws Exception {
    CountDownLatch arrived = new CountDownLatch(1);
    cluster.onAll(
        "ListGrants",
        request -> {
          arrived.countDown();
          return Optional.empty();
        });

    try (Socket socket = connect()) {
      write(socket, "GET /v1/grants HTTP/1.1\r\n" + host() + bearer(server) + "\r\n");
      assertThat(arrived.await(30, TimeUnit.SECONDS)).isTrue();
    }

    assertThat(cluster.node(0).awaitCancellation()).isTrue();
  }

  @Test
  void givenARequestThatNeverEnds_whenTimeoutIsOver_thenItsConnectionIsClosed() throws IOException {
    server.close();
    server =
        new ConsoleServer(new ConsoleRouter(client.admin(), PRINCIPAL), 0, Duration.ofMillis(300));

    try (Socket socket = connect()) {
      write(socket, "POST /v1/grants HTTP/1.1\r\n" + host() + "Content-Length: 9\r\n\r\n{");
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void givenAllConnectionsInUse_whenOneMoreComes_thenOnlyThatOneIsClosed() throws IOException {
    List<Socket> open = new ArrayList<>();
    try {
      for (int i = 0; i <= ConsoleServer.MAX_CONNECTIONS; i++) {
        open.add(connect());
      }

      assertThat(open.get(ConsoleServer.MAX_CONNECTIONS).getInputStream().read()).isEqualTo(-1);
      write(open.get(0), "GET /lib/hooks.js HTTP/1.1\r\n" + host() + "\r\n");
      assertThat(open.get(0).getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
    } finally {
      for (Socket socket : open) {
        socket.close();
      }
    }
  }

  @Test
  void givenAPortInUse_whenStarting_thenItFails() {
    assertThatThrownBy(() -> ConsoleServer.start(client.admin(), PRINCIPAL, port()))
        .isInstanceOf(IOException.class);
  }

  private static boolean isRefused(Route route) {
    try {
      KeyMaterialFilter.check(route.schema());
      return false;
    } catch (HttpRefusal e) {
      return true;
    }
  }

  private String ask(String line, String body) throws IOException {
    return send(line, host() + bearer(server), body);
  }

  private String send(String line, String headers, String body) throws IOException {
    try (Socket socket = connect()) {
      String length = "Content-Length: " + body.getBytes(UTF_8).length + "\r\n";
      write(socket, line + " HTTP/1.1\r\nConnection: close\r\n" + length + headers + "\r\n" + body);
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(server.address().getHost(), port());
    socket.setSoTimeout(20_000);
    return socket;
  }

  private static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
  }

  private int port() {
    return server.address().getPort();
  }

  private String host() {
    return "Host: 127.0.0.1:" + port() + "\r\n";
  }

  private static String bearer(ConsoleServer of) {
    return "Authorization: Bearer " + of.address().getFragment().replace("secret=", "") + "\r\n";
  }
}
