// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PageServerTest {
  private static final String GET = "GET /page HTTP/1.1\r\nHost: node\r\n\r\n";
  private static final Duration LONG = Duration.ofMinutes(1);

  private PageServer server = serve(LONG);
  private StalledClients crowd = new StalledClients(server.port());

  private static PageServer serve(Duration timeout) {
    return new PageServer(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        Map.of(
            "/page",
            () -> PageResponse.text(PageResponse.OK, "here\n"),
            "/large",
            () -> PageResponse.text(PageResponse.OK, "0".repeat(16 << 20)),
            "/broken",
            () -> {
              throw new IllegalStateException("detail");
            }),
        Set.of("/large"),
        timeout);
  }

  private void serveWith(Duration timeout) throws IOException {
    stop();
    server = serve(timeout);
    crowd = new StalledClients(server.port());
  }

  @AfterEach
  void stop() throws IOException {
    crowd.close();
    server.close();
  }

  @Test
  void givenPageForThisMachine_whenCallersComeFromElsewhere_thenThereIsNone() {
    InetSocketAddress node = new InetSocketAddress("192.0.2.1", 7445);

    assertThat(server.pagesFor(new InetSocketAddress("192.0.2.2", 50_000), node))
        .containsOnlyKeys("/page", "/broken");
    assertThat(server.pagesFor(new InetSocketAddress("192.0.2.1", 50_000), node))
        .containsKey("/large");
    InetSocketAddress sidecar = new InetSocketAddress("127.0.0.6", 50_000);
    assertThat(server.pagesFor(sidecar, node)).doesNotContainKey("/large");
    assertThat(
            server.pagesFor(sidecar, new InetSocketAddress(InetAddress.getLoopbackAddress(), 7445)))
        .containsKey("/large");
  }

  @Test
  void givenRequestHalfSent_whenItsTimeIsUp_thenCutOff() throws Exception {
    serveWith(Duration.ofMillis(200));

    assertThat(rest(crowd.send("GET /pa"))).isEmpty();
  }

  @Test
  void givenAnswerThatNobodyTakes_whenItsTimeIsUp_thenCutOff() throws Exception {
    serveWith(Duration.ofMillis(200));
    Socket slow = crowd.send("GET /large HTTP/1.1\r\nHost: node\r\n\r\n");

    // It has come when others wait no more; what the system's buffers hold can still be read.
    for (int i = 0; i < 3; i++) {
      assertThat(rest(crowd.send("GET /pa"))).isEmpty();
    }

    assertThat(rest(slow)).hasSizeLessThan(16 << 20);
  }

  @Test
  void givenAllConnectionsTaken_whenOneMoreComes_thenTheOldestGoesAndItIsAnswered()
      throws Exception {
    Socket oldest = crowd.send("GET /pa");
    for (int i = 1; i < PageServer.MAX_CONNECTIONS; i++) {
      crowd.send("GET /pa");
    }

    assertThat(rest(crowd.send(GET))).contains("200 OK").endsWith("here\n");
    assertThat(rest(oldest)).isEmpty();
  }

  @Test
  void givenPageThatCannotBeMade_whenAskedTwice_thenAnErrorWithoutDetailEachTime()
      throws Exception {
    for (int i = 0; i < 2; i++) {
      assertThat(rest(crowd.send("GET /broken HTTP/1.1\r\nHost: node\r\n\r\n")))
          .contains("500 Internal Server Error")
          .doesNotContain("detail");
    }
  }

  @Test
  void givenSomethingThatIsNotHttp_whenSent_thenRefused() throws Exception {
    assertThat(rest(crowd.send("\u0016\u0003\u0001 hello\r\n\r\n"))).contains("400 Bad Request");
    assertThat(rest(crowd.send("GET /" + "a".repeat(100_000)))).contains("400 Bad Request");
  }

  @Test
  void givenManyRequestsAtOnce_whenSentOnOneConnection_thenOneIsAnswered() throws Exception {
    assertThat(rest(crowd.send(GET + GET + GET)).split("here", -1)).hasSize(2);
  }

  /** What the server sends until it ends the connection. */
  private static String rest(Socket socket) throws IOException {
    StringBuilder text = new StringBuilder();
    byte[] part = new byte[8192];
    try {
      for (int n = socket.getInputStream().read(part); n >= 0; ) {
        text.append(new String(part, 0, n, US_ASCII));
        n = socket.getInputStream().read(part);
      }
    } catch (SocketException e) {
      assertThat(e).hasMessageContaining("reset");
    }
    return text.toString();
  }
}
