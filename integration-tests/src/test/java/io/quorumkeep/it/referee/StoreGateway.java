// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToIntFunction;
import javax.net.ssl.SSLContext;

/** Stands before an emulator, injects faults, and issues the tokens of a pod's identity. */
final class StoreGateway implements AutoCloseable {
  static final int PASS = 0;

  /** The emulator executes the request, and the caller gets a 503. */
  static final int LOSE_RESPONSE = 1;

  static final String FEDERATED_TOKEN = "token-of-the-service-account";

  private static final List<String> OF_THE_CONNECTION =
      List.of("host", "connection", "content-length", "transfer-encoding", "expect");

  /** {@link #PASS}, {@link #LOSE_RESPONSE}, or the status with which to refuse a request. */
  volatile ToIntFunction<HttpExchange> fault = request -> PASS;

  private final String token = newToken();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer plain = HttpServer.create();
  private final HttpsServer secure = HttpsServer.create();
  private final HttpClient client;
  private final String emulator;

  StoreGateway(SSLContext tls, String emulator) throws IOException {
    this.emulator = emulator;
    client = HttpClient.newBuilder().sslContext(tls).version(HttpClient.Version.HTTP_1_1).build();
    secure.setHttpsConfigurator(new HttpsConfigurator(tls));
    for (HttpServer server : List.of(plain, secure)) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.setExecutor(threads);
      server.createContext("/", this::handle);
      server.start();
    }
  }

  String plainAddress() {
    return "127.0.0.1:" + plain.getAddress().getPort();
  }

  String secureUrl() {
    return "https://127.0.0.1:" + secure.getAddress().getPort();
  }

  String token() {
    return token;
  }

  boolean isAuthenticated(HttpExchange request) {
    return ("Bearer " + token).equals(request.getRequestHeaders().getFirst("Authorization"));
  }

  /** Azurite checks these claims, and no signature. */
  private static String newToken() {
    long now = Instant.now().getEpochSecond();
    String claims =
        ("{'aud': 'https://storage.azure.com', 'iss': 'https://sts.windows.net/tenant/',"
                + (" 'iat': " + (now - 60) + ", 'nbf': " + (now - 60) + ", 'exp': " + (now + 3600)))
            + "}";
    Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
    return base64.encodeToString(json("{'alg': 'RS256', 'typ': 'JWT'}"))
        + ("." + base64.encodeToString(json(claims)) + ".c2ln");
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private void handle(HttpExchange request) throws IOException {
    try (request) {
      byte[] body = request.getRequestBody().readAllBytes();
      String path = request.getRequestURI().getPath();
      // On a reused connection, this server would wait for a delayed ACK in each response.
      request.getResponseHeaders().add("Connection", "close");
      if (path.equals("/") || path.startsWith("/computeMetadata/") || path.startsWith("/tenant/")) {
        logIn(request, path, new String(body, UTF_8));
        return;
      }
      int status = fault.applyAsInt(request);
      if (status == PASS) {
        respond(request, forward(request, body));
        return;
      }
      if (status == LOSE_RESPONSE) {
        forward(request, body);
      }
      request.sendResponseHeaders(status == LOSE_RESPONSE ? 503 : status, -1);
    }
  }

  /** As Google's metadata server, and as Entra ID. */
  private void logIn(HttpExchange request, String path, String form) throws IOException {
    request.getResponseHeaders().add("Metadata-Flavor", "Google");
    request.getResponseHeaders().add("Content-Type", "application/json");
    boolean known =
        path.startsWith("/tenant/")
            ? form.contains("client_assertion=" + FEDERATED_TOKEN)
            : path.equals("/") || path.endsWith("/token");
    byte[] body =
        json("{'access_token': '" + token + "', 'token_type': 'Bearer', 'expires_in': 3599}");
    request.sendResponseHeaders(known ? 200 : 404, body.length);
    request.getResponseBody().write(body);
  }

  private HttpResponse<byte[]> forward(HttpExchange request, byte[] body) throws IOException {
    HttpRequest.Builder next =
        HttpRequest.newBuilder(URI.create(emulator + request.getRequestURI()))
            .method(request.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body))
            .header("X-Forwarded-Host", request.getRequestHeaders().getFirst("Host"));
    request
        .getRequestHeaders()
        .forEach((name, values) -> {
          if (isEndToEnd(name)) {
            values.forEach(value -> next.header(name, value));
          }
        });
    try {
      // An asynchronous call would complete in the common pool, where callers may be waiting.
      return client.send(next.build(), HttpResponse.BodyHandlers.ofByteArray());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while the emulator had the request", e);
    }
  }

  private static void respond(HttpExchange request, HttpResponse<byte[]> response)
      throws IOException {
    boolean isHead = request.getRequestMethod().equals("HEAD");
    response
        .headers()
        .map()
        .forEach((name, values) -> {
          if (isEndToEnd(name) || (isHead && name.equalsIgnoreCase("content-length"))) {
            request.getResponseHeaders().put(name, values);
          }
        });
    byte[] body = response.body();
    request.sendResponseHeaders(response.statusCode(), body.length == 0 ? -1 : body.length);
    request.getResponseBody().write(body);
  }

  private static boolean isEndToEnd(String header) {
    return !OF_THE_CONNECTION.contains(header.toLowerCase(Locale.ROOT));
  }

  @Override
  public void close() {
    plain.stop(0);
    secure.stop(0);
    threads.shutdown();
  }
}
