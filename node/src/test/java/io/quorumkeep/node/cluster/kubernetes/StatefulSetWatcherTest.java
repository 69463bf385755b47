// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatefulSetWatcherTest {
  private static final String PAGE = "/apis/apps/v1/namespaces/keys/statefulsets/quorumkeep";

  @TempDir private Path account;
  private volatile String answer = "{\"spec\": {\"replicas\": 3}, \"status\": {\"replicas\": 1}}";
  private HttpServer kubernetes;

  @BeforeEach
  void start() throws IOException {
    Files.writeString(account.resolve("namespace"), "keys");
    Files.writeString(account.resolve("token"), "secret\n");
    kubernetes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    kubernetes.createContext(
        PAGE,
        exchange -> {
          boolean known =
              "Bearer secret".equals(exchange.getRequestHeaders().getFirst("Authorization"));
          byte[] body = answer.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(known && body.length > 0 ? 200 : 403, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    kubernetes.start();
  }

  @AfterEach
  void stop() {
    kubernetes.stop(0);
  }

  @Test
  @Tag("slow")
  void givenStatefulSet_whenScaled_thenTheNumberFollowsAndStaysWithoutAnAnswer() {
    try (StatefulSetWatcher watch = StatefulSetWatcher.start(api(), "quorumkeep")) {
      await().until(() -> watch.getAsInt() == 3);

      answer = "{\"spec\": {\"replicas\": 5}}";
      await().until(() -> watch.getAsInt() == 5);

      answer = "";
      await().during(Duration.ofSeconds(6)).until(() -> watch.getAsInt() == 5);
    }
  }

  @Test
  void givenOversizedResponse_whenRead_thenRefused() {
    answer = "{}" + " ".repeat(KubernetesApi.MAX_BYTES);
    KubernetesApi api = api();

    // On a busy machine, a call may time out before it has read that much.
    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> api.get("/apis/apps/v1", "statefulsets/quorumkeep"))
                .hasMessageContaining("its response is longer than"));
  }

  private KubernetesApi api() {
    URI server = URI.create("http://127.0.0.1:" + kubernetes.getAddress().getPort());
    return new KubernetesApi(server, account, HttpClient.newBuilder());
  }

  @Test
  void givenNoPod_whenStarted_thenRefused() {
    assertThatThrownBy(() -> KubernetesApi.ofPod(Map.of()))
        .hasMessageContaining("is not running in a pod");
  }
}
