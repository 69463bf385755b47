// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.quorumkeep.tls.TestPki;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import io.quorumkeep.tls.TrustManagers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * A mount "transit" with one key of type hmac, "index", behind mutual TLS. Its HMACs are the text
 * of {@link #material}. VaultMigrationIT runs the same command against the real Vault.
 */
final class FakeVault implements AutoCloseable {
  final JsonObject key = describe("index", "hmac");
  final Set<String> wrappingKeys = ConcurrentHashMap.newKeySet();

  /** "METHOD path" of each request, and the values of its two headers. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  final Set<String> callers = ConcurrentHashMap.newKeySet();

  /** The status of requests whose "METHOD path" matches. */
  final Map<String, Integer> failures = new ConcurrentHashMap<>();

  volatile String material = "original";

  /** If set, reads of the key return this, as a standby that lags would. */
  volatile @Nullable String staleKey;

  private final HttpsServer server;

  FakeVault(TestPki pki) throws GeneralSecurityException, IOException {
    TlsIdentity own = new TlsFiles(pki.node(), TestPki.keyOf(pki.node()), pki.authority()).read();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(
        "own", own.privateKey(), new char[0], own.chain().toArray(X509Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, new char[0]);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), TrustManagers.of(own.authorities()), null);
    server =
        HttpsServer.create(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(tls) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters mutual = tls.getDefaultSSLParameters();
            mutual.setNeedClientAuth(true);
            parameters.setSSLParameters(mutual);
          }
        });
    server.createContext("/v1/transit/", this::serve);
    server.start();
  }

  /** What Vault says of a new key. */
  static JsonObject describe(String name, String type) {
    JsonObject key = new JsonObject();
    key.addProperty("name", name);
    key.addProperty("type", type);
    List.of("derived", "exportable", "deletion_allowed")
        .forEach(flag -> key.addProperty(flag, false));
    key.addProperty("latest_version", 1);
    key.addProperty("min_decryption_version", 1);
    key.addProperty("min_encryption_version", 0);
    return key;
  }

  /** The response of byok-export. Its material is padded, not wrapped. */
  static String export(String name, String type, String material, int... versions) {
    JsonObject keys = new JsonObject();
    for (int version : versions) {
      keys.addProperty(Integer.toString(version), base64(material + " ".repeat(424)));
    }
    return "{\"name\":\"" + name + "\",\"type\":\"" + type + "\",\"keys\":" + keys + "}";
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  String address() {
    return "https://127.0.0.1:" + server.getAddress().getPort();
  }

  private synchronized void serve(HttpExchange call) throws IOException {
    String request =
        call.getRequestMethod()
            + " "
            + call.getRequestURI().getPath().substring("/v1/transit/".length());
    requests.add(request);
    var headers = call.getRequestHeaders();
    callers.add(headers.getFirst("X-Vault-Token") + " " + headers.getFirst("X-Vault-Namespace"));
    String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
    int status =
        failures.entrySet().stream()
            .filter(failure -> request.matches(failure.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(200);
    String json =
        status == 200
            ? "{\"data\":" + answer(request, body) + "}"
            : "{\"errors\":[\"1 error occurred:\\n\\t* not now\\n\\n\"]}";
    byte[] bytes = json.getBytes(UTF_8);
    call.getResponseHeaders().set("Retry-After", "0");
    call.sendResponseHeaders(status, bytes.length);
    try (call) {
      call.getResponseBody().write(bytes);
    }
  }

  private String answer(String request, String body) {
    List<String> path = List.of(request.split("[ /]", -1));
    if (request.equals("GET keys")) {
      List<String> names = new ArrayList<>(wrappingKeys);
      names.add("index");
      return new Gson().toJson(Map.of("keys", names));
    } else if (request.equals("GET keys/index")) {
      return Objects.requireNonNullElse(staleKey, key.toString());
    } else if (request.equals("POST keys/index/config")) {
      JsonParser.parseString(body).getAsJsonObject().asMap().forEach(key::add);
    } else if (request.endsWith("/import")) {
      wrappingKeys.add(path.get(2));
    } else if (request.startsWith("DELETE")) {
      wrappingKeys.remove(path.get(2));
    } else if (request.startsWith("GET byok-export")) {
      return export("index", "hmac", material, Integer.parseInt(path.get(4)));
    } else if (request.equals("POST hmac/index")) {
      int version = JsonParser.parseString(body).getAsJsonObject().get("key_version").getAsInt();
      return "{\"hmac\":\"vault:v" + version + ":" + base64(material) + "\"}";
    }
    return "{}";
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
