// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumkeep.node.runtime.http.BoundedHttpClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** Reads and patches objects in this pod's namespace, as its service account. */
public final class KubernetesApi {
  private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int OK = 200;

  /** Kubernetes stores no object of more than 1.5 MiB by default, and its JSON is longer. */
  static final int MAX_BYTES = 4 << 20;

  private final URI server;
  private final Path account;
  private final String namespace;
  private final BoundedHttpClient http;

  /** The directory {@code account} has the files {@code namespace} and {@code token}. */
  public KubernetesApi(URI server, Path account, HttpClient.Builder http) {
    this.server = server;
    this.account = account;
    this.namespace = read(account, "namespace");
    this.http = new BoundedHttpClient(http, TIMEOUT, MAX_BYTES);
  }

  /**
   * The API of the Kubernetes that runs this process.
   *
   * @throws IllegalStateException if this process does not run in a pod with credentials
   */
  public static KubernetesApi ofPod(Map<String, String> environment) {
    String host = environment.get("KUBERNETES_SERVICE_HOST");
    String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
    if (host == null) {
      throw new IllegalStateException(
          "the kubernetes section or --once is set, but this process is not running in a pod");
    }
    String authority = host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    return new KubernetesApi(
        URI.create("https://" + authority + ":" + port),
        ACCOUNT,
        HttpClient.newBuilder()
            .sslContext(BoundedHttpClient.tls("Kubernetes", ACCOUNT.resolve("ca.crt"), null)));
  }

  JsonNode get(String group, String object) throws IOException {
    return send(request(group, object));
  }

  void patch(String group, String object, Map<String, ?> changes) throws IOException {
    var unused =
        send(
            request(group, object)
                .header("Content-Type", "application/merge-patch+json")
                .method(
                    "PATCH",
                    HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(changes))));
  }

  private HttpRequest.Builder request(String group, String object) {
    return HttpRequest.newBuilder(server.resolve(group + "/namespaces/" + namespace + "/" + object))
        // Kubernetes rotates the token while the process runs.
        .header("Authorization", "Bearer " + read(account, "token"));
  }

  private JsonNode send(HttpRequest.Builder request) throws IOException {
    HttpRequest built = request.build();
    String call = built.method() + " " + built.uri();
    HttpResponse<String> response;
    try {
      response = http.send(request).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(call + " was interrupted", e);
    } catch (ExecutionException e) {
      throw new IOException(call + " failed: " + e.getCause(), e);
    }
    if (response.statusCode() != OK) {
      throw new IOException(call + " returned " + response.statusCode());
    }
    return JSON.readTree(response.body());
  }

  private static String read(Path account, String file) {
    try {
      return Files.readString(account.resolve(file)).strip();
    } catch (IOException e) {
      throw new IllegalStateException("the pod has no credentials in " + account, e);
    }
  }
}
