// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.tls.Pem;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A real API server of Kubernetes and its etcd, on loopback. They end with their workstation. */
final class KubeApiServer {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ThirdPartyClients user;
  private final Path directory;
  private final String token = UUID.randomUUID().toString();
  private final int port;
  private final String etcd;
  private final String command;
  private final HttpClient http;
  private ShellJob server;

  /** Starts both with these further flags of the API server, and waits until that answers. */
  KubeApiServer(ThirdPartyClients user, String flags) throws IOException, GeneralSecurityException {
    this.user = user;
    directory = Files.createDirectory(user.home().resolve("kube"));
    List<Integer> ports = Ports.free(3);
    port = ports.get(0);
    etcd = "http://127.0.0.1:" + ports.get(1);
    user.start(
        "exec etcd --data-dir kube/etcd --listen-client-urls $E --advertise-client-urls $E"
                .replace("$E", etcd)
            + " --listen-peer-urls http://127.0.0.1:"
            + ports.get(2));
    user.write("kube/tokens", token + ",admin,admin,system:masters\n");
    user.sh(
        """
        cd kube
        openssl genrsa -out accounts.key 2048
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 \\
          -subj /CN=kubernetes -addext subjectAltName=IP:127.0.0.1 -keyout api.key -out api.crt
        """);
    command =
        String.format(
            Locale.ROOT,
            """
            cd kube
            exec kube-apiserver --etcd-servers %1$s --bind-address 127.0.0.1 --secure-port %2$d \\
              --advertise-address 127.0.0.1 --endpoint-reconciler-type none \\
              --tls-cert-file api.crt --tls-private-key-file api.key \\
              --service-cluster-ip-range 10.99.0.0/24 --token-auth-file tokens --authorization-mode RBAC \\
              --service-account-issuer %3$s --service-account-jwks-uri %3$s/openid/v1/jwks \\
              --service-account-key-file accounts.key --service-account-signing-key-file accounts.key %4$s
            """,
            etcd,
            port,
            url(),
            flags);
    http = HttpClient.newBuilder().sslContext(trusting(authority())).build();
    server = user.start(command);
    awaitPage("/livez");
  }

  private static SSLContext trusting(Path certificate)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("api", Pem.certificates("the API server", certificate).get(0));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  /** Where it listens. It is also the issuer of the tokens of service accounts. */
  String url() {
    return "https://127.0.0.1:" + port;
  }

  /** The certificate by which to trust it. */
  Path authority() {
    return directory.resolve("api.crt");
  }

  /** Kills the API server, starts it again, and waits until it answers. It may not be ready. */
  void restart() {
    server.close();
    server = user.start(command);
    awaitPage("/livez");
  }

  void awaitReady() {
    awaitPage("/api/v1/namespaces/default");
    awaitPage("/readyz");
  }

  private void awaitPage(String path) {
    await(path)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .failFast(() -> assertThat(server.isAlive()).as(server::output).isTrue())
        .ignoreException(CompletionException.class)
        .untilAsserted(() -> {
          HttpResponse<String> answer = get(path);
          assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        });
  }

  /** Asks as the administrator. */
  HttpResponse<String> get(String path) {
    return send("GET", path, "");
  }

  /** Creates an object as the administrator, and returns it. */
  JsonObject create(String path, String json) {
    HttpResponse<String> answer = send("POST", path, json);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    return JsonParser.parseString(answer.body()).getAsJsonObject();
  }

  private HttpResponse<String> send(String verb, String path, String json) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url() + path))
            .method(verb, BodyPublishers.ofString(json))
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .timeout(Duration.ofSeconds(30))
            .build();
    return http.sendAsync(request, BodyHandlers.ofString()).join();
  }

  /** What etcd holds under a key such as {@code secrets/default/name}, as far as it is text. */
  String stored(String key) {
    return user.sh("etcdctl --endpoints " + etcd + " get --print-value-only /registry/" + key);
  }

  /** Lets everybody read the keys with which it signs tokens. */
  void openDiscovery() {
    create(
        "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
        """
        {"metadata": {"name": "open-discovery"},
         "roleRef": {"kind": "ClusterRole", "name": "system:service-account-issuer-discovery"},
         "subjects": [{"kind": "Group", "name": "system:unauthenticated"}]}
        """);
  }

  /** Creates a service account in the namespace "default", and returns a token of it. */
  String serviceAccountToken(String name, String audience) {
    String accounts = "/api/v1/namespaces/default/serviceaccounts";
    create(accounts, "{\"metadata\": {\"name\": \"" + name + "\"}}");
    return create(
            accounts + "/" + name + "/token", "{\"spec\": {\"audiences\": [\"" + audience + "\"]}}")
        .getAsJsonObject("status")
        .get("token")
        .getAsString();
  }
}
