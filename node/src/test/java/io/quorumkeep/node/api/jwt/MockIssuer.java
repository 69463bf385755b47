// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quorumkeep.node.crypto.bc.CertifiedKey;
import io.quorumkeep.node.transport.grpc.TestPki;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Serves the pages of an issuer over HTTPS on loopback. Other paths get 503. */
final class MockIssuer implements AutoCloseable {
  static final String DISCOVERY = "/.well-known/openid-configuration";
  static final String KEYS = "/keys";

  final Map<String, String> pages = new ConcurrentHashMap<>();

  /** The path of each request, and its header Authorization if it has one. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  final Path authority;
  private final HttpsServer server;

  MockIssuer(Path directory) throws IOException, GeneralSecurityException {
    TestPki pki = new TestPki();
    pki.serverFiles(directory);
    authority = directory.resolve("client-ca.pem");
    CertifiedKey key = pki.server();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(
        "server", key.privateKey(), new char[0], new X509Certificate[] {key.certificate()});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, new char[0]);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext("/", this::answer);
    server.start();
    discover(url(), url() + KEYS);
  }

  String url() {
    return "https://127.0.0.1:" + server.getAddress().getPort();
  }

  void discover(String issuer, String keys) {
    pages.put(DISCOVERY, "{\"issuer\": \"" + issuer + "\", \"jwks_uri\": \"" + keys + "\"}");
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String shown = exchange.getRequestHeaders().getFirst("Authorization");
      requests.add(shown == null ? path : path + " " + shown);
      String page = pages.get(path);
      byte[] body = (page == null ? "down" : page).getBytes(UTF_8);
      exchange.sendResponseHeaders(page == null ? 503 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
