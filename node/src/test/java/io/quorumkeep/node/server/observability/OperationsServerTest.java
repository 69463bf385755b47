// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.server.observability.http.StalledClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationsServerTest {
  private static final int CROWD = 500;

  private final AtomicBoolean applying = new AtomicBoolean(true);
  private final AtomicBoolean member = new AtomicBoolean(true);
  private final AtomicLong behind = new AtomicLong();
  private final Metrics metrics = MetricsScrape.metrics();
  private final HttpClient client = HttpClient.newHttpClient();
  private final OperationsServer server =
      OperationsServer.start(
          OperationsServer.loopback(0),
          metrics,
          List.of(
              HealthCheck.required(
                  "apply",
                  () ->
                      applying.get()
                          ? Optional.empty()
                          : Optional.of("the apply thread is stuck"))),
          List.of(
              HealthCheck.required(
                  "member",
                  () -> member.get() ? Optional.empty() : Optional.of("not in the configuration")),
              HealthCheck.required(
                  "caught-up",
                  () ->
                      behind.get() == 0
                          ? Optional.empty()
                          : Optional.of(behind.get() + " entries behind"))));

  @AfterEach
  void stop() {
    server.close();
    metrics.close();
  }

  @Test
  void givenChecksThatPass_whenProbed_thenOk() throws Exception {
    assertThat(get("/livez").statusCode()).isEqualTo(200);
    assertThat(get("/readyz").body()).isEqualTo("ok\n");
    assertThat(get("/readyz?verbose").body())
        .isEqualTo("[+]member ok\n[+]caught-up ok\nreadyz check passed\n");
    assertThat(get("/livez?verbose").body())
        .isEqualTo("[+]apply ok\n[+]threads ok\nlivez check passed\n");
  }

  @Test
  void givenNodeNotReady_whenProbed_thenTheReasonsAndStillAlive() throws Exception {
    member.set(false);
    behind.set(12);

    HttpResponse<String> ready = get("/readyz");

    assertThat(ready.statusCode()).isEqualTo(503);
    assertThat(ready.body())
        .isEqualTo(
            """
            [-]member failed: not in the configuration
            [-]caught-up failed: 12 entries behind
            readyz check failed
            """);
    assertThat(get("/livez").statusCode()).isEqualTo(200);

    member.set(true);
    assertThat(get("/readyz?verbose").body())
        .isEqualTo("[+]member ok\n[-]caught-up failed: 12 entries behind\nreadyz check failed\n");
  }

  @Test
  void givenALeaderToOffload_whenProbed_thenItIsReadyButNotPreferred() throws Exception {
    assertThat(get("/preferred").statusCode()).isEqualTo(200);

    server.servePreference(callers ->
        List.of(HealthCheck.required("offload", () -> Optional.of("this node is the leader"))));

    assertThat(get("/readyz").statusCode()).isEqualTo(200);
    assertThat(get("/preferred").statusCode()).isEqualTo(503);
  }

  @Test
  void givenANodeThatIsNotReady_whenProbed_thenItIsNotPreferred() throws Exception {
    member.set(false);

    assertThat(get("/preferred").statusCode()).isEqualTo(503);
  }

  @Test
  void givenProcessWedged_whenProbed_thenNotAlive() throws Exception {
    applying.set(false);

    assertThat(get("/livez").statusCode()).isEqualTo(503);
    assertThat(get("/livez").body()).contains("[-]apply failed: the apply thread is stuck");
  }

  @Test
  void givenCheckThatBreaks_whenProbed_thenItHasFailedAndSaysNothingOfWhatItSaw() {
    HealthReport report =
        HealthReport.of(
            "readyz",
            List.of(
                HealthCheck.required(
                    "broken",
                    () -> {
                      throw new IllegalStateException("detail");
                    })),
            false);

    assertThat(report.healthy()).isFalse();
    assertThat(report.text()).contains("IllegalStateException").doesNotContain("detail");
  }

  @Test
  void givenWarning_whenProbed_thenSaidToEverybodyAndHealthyAllTheSame() {
    List<HealthCheck> checks =
        List.of(
            HealthCheck.required("member", Optional::empty),
            HealthCheck.warning("audit", () -> Optional.of("12 records wait")));

    assertThat(HealthReport.of("readyz", checks, false))
        .isEqualTo(new HealthReport(true, "[!]audit warning: 12 records wait\nok\n"));
    assertThat(HealthReport.of("readyz", checks, true).text())
        .isEqualTo("[+]member ok\n[!]audit warning: 12 records wait\nreadyz check passed\n");
  }

  @Test
  void givenMetrics_whenScraped_thenTextThatAScraperUnderstands() throws Exception {
    HttpResponse<String> response = get("/metrics");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type"))
        .hasValue("text/plain; version=0.0.4; charset=utf-8");
    assertThat(response.headers().firstValue("Cache-Control")).hasValue("no-store");
    assertThat(MetricsScrape.parse(response.body()).families()).containsKey("quorumkeep_raft_term");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/livezz", "/livez/", "/metrics/jvm", "/admin", "/%2e%2e/metrics"})
  void givenAnyOtherPath_whenAsked_thenNotFound(String path) throws Exception {
    assertThat(get(path).statusCode()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "DELETE", "HEAD", "OPTIONS", "PATCH"})
  void givenAnyOtherMethod_whenAsked_thenNotAllowed(String method) throws Exception {
    for (String path : List.of("/livez", "/readyz", "/metrics")) {
      HttpRequest request =
          HttpRequest.newBuilder(uri(path)).method(method, BodyPublishers.ofString("x")).build();

      HttpResponse<String> response = client.send(request, BodyHandlers.ofString());

      assertThat(response.statusCode()).isEqualTo(405);
      assertThat(response.headers().firstValue("Allow")).hasValue("GET");
    }
  }

  @Test
  void givenHundredsOfHalfSentRequests_whenProbed_thenAnsweredAtOnce() throws Exception {
    try (StalledClients crowd = new StalledClients(server.port())) {
      for (int i = 0; i < CROWD; i++) {
        crowd.send("GET /livez HT");
        if (i % 100 == 0) {
          assertThat(getSoon("/livez").statusCode()).isEqualTo(200);
        }
      }

      assertThat(getSoon("/livez").statusCode()).isEqualTo(200);
      assertThat(getSoon("/readyz").statusCode()).isEqualTo(200);
      assertThat(getSoon("/metrics").statusCode()).isEqualTo(200);
    }
  }

  @Test
  @Tag("slow")
  void givenHundredsWhoDoNotReadTheirAnswer_whenProbed_thenAnsweredAtOnce() throws Exception {
    server.serveDigest(() -> "0".repeat(100_000));
    try (StalledClients crowd = new StalledClients(server.port())) {
      for (int i = 0; i < CROWD; i++) {
        crowd.send("GET /digest HTTP/1.1\r\nHost: node\r\n\r\n");
      }

      assertThat(getSoon("/livez").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void givenDigestThatTakesLong_whenOthersAsk_thenItIsMadeOnceMoreForAllAndDelaysNoProbe()
      throws Exception {
    CountDownLatch go = new CountDownLatch(1);
    AtomicInteger made = new AtomicInteger();
    server.serveDigest(() -> {
      awaitQuietly(go);
      return "digest " + made.incrementAndGet();
    });
    List<CompletableFuture<HttpResponse<String>>> digests = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      digests.add(
          client.sendAsync(
              HttpRequest.newBuilder(uri("/digest")).build(), BodyHandlers.ofString()));
    }

    assertThat(getSoon("/livez").statusCode()).isEqualTo(200);
    assertThat(getSoon("/metrics").statusCode()).isEqualTo(200);

    go.countDown();
    for (CompletableFuture<HttpResponse<String>> digest : digests) {
      assertThat(digest.get(30, TimeUnit.SECONDS).body()).startsWith("digest ");
    }
    assertThat(made.get()).isLessThan(digests.size());
  }

  @Test
  void givenServerStarted_whenLookedAt_thenOnLoopbackOnlyAndItsPortTaken() {
    assertThat(OperationsServer.loopback(1).getAddress().isLoopbackAddress()).isTrue();
    assertThatThrownBy(() ->
            OperationsServer.start(
                OperationsServer.loopback(server.port()), metrics, List.of(), List.of()))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining(String.valueOf(server.port()));
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Fails if the response waits until the server drops stalled clients, after ten seconds. */
  private HttpResponse<String> getSoon(String path) throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(uri(path)).timeout(Duration.ofSeconds(8)).GET().build(),
        BodyHandlers.ofString());
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(uri(path)).timeout(Duration.ofSeconds(60)).GET().build();
    return client.send(request, BodyHandlers.ofString());
  }

  private URI uri(String path) {
    return URI.create("http://127.0.0.1:" + server.port() + path);
  }
}
