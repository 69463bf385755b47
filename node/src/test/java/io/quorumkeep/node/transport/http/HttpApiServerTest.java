// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.common.Feature;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.tls.HandshakeCounts;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.v1.ListNamespacesRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the plane does for every protocol adapter: connections, bounds and time. */
class HttpApiServerTest {
  private static final int PLACES = 8;
  private static final String ECHO = "POST /echo HTTP/1.1\r\nContent-Length: 2\r\n\r\nhi";
  private static final String HOLD = "GET /hold HTTP/1.1\r\n\r\n";
  private static final String LARGE =
      "POST /echo HTTP/1.1\r\nContent-Length: " + HttpFixture.MAX_BODY + "\r\n\r\n";
  private static final String LARGE_BODY = "x".repeat(HttpFixture.MAX_BODY);

  @TempDir Path directory;
  private final AtomicLong nanos = new AtomicLong();
  private final List<byte[]> bodies = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final List<Socket> sockets = new ArrayList<>();
  private HttpFixture http;

  @BeforeEach
  void start() {
    http = serve(SingleNode.start(), PLACES);
  }

  @AfterEach
  void stop() throws IOException {
    released.complete(null);
    for (Socket socket : sockets) {
      socket.close();
    }
    http.close();
  }

  @Test
  void givenRequestsSentAtOnce_whenTheFirstIsSlow_thenAnswersKeepTheirOrderAndBodiesAreWiped()
      throws IOException {
    Socket socket =
        send(
            connect(1),
            HOLD
                + ECHO
                + "POST /echo HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"
                + "1\r\na\r\n2\r\nbc\r\n0\r\n\r\n");
    await().until(() -> bodies.size() == 1);
    released.complete(null);

    assertThat(answer(socket)).endsWith("held");
    assertThat(answer(socket)).contains("Content-Length: 2\r\n", "no-store").endsWith("hi");
    assertThat(answer(socket)).endsWith("abc");
    assertThat(answer(send(socket, ECHO))).endsWith("hi");
    assertThat(bodies).hasSize(4).allMatch(body -> Arrays.equals(body, new byte[body.length]));
  }

  /** Java's own TLS knows the post-quantum one only from version 27 on. */
  @Test
  void givenClientWithJavasTls_whenItIsServed_thenItsKeyExchangeIsCounted() throws IOException {
    assertThat(answer(send(connect(1), ECHO))).endsWith("hi");

    HandshakeCounts counts = http.plane().handshakes();
    assertThat(counts.of(KeyExchange.X25519) + counts.of(KeyExchange.X25519_ML_KEM_768)).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "400, nonsense||",
    "400, POST /echo HTTP/1.1|Content-Length: -1||",
    "400, POST /echo HTTP/1.1|Content-Length: 1|Content-Length: 2||",
    "400, POST /echo HTTP/1.1|Transfer-Encoding: chunked||zz|",
    "400, GET /query?a=%zz HTTP/1.1||",
    "401, GET /ask HTTP/1.1||",
    "413, POST /echo HTTP/1.1|Content-Length: 99999999999||",
    "413, POST /echo HTTP/1.1|Transfer-Encoding: chunked||fffff|LONG",
    "431, GET /echo HTTP/1.1|A: LONG||",
    "431, GET /LONG HTTP/1.1||"
  })
  @Tag("slow")
  void givenBadInput_whenSent_thenTheAdapterTellsTheErrorAtOnce(int code, String request)
      throws IOException {
    String text =
        request.replace("|", "\r\n").replace("LONG", "a".repeat(HttpFixture.MAX_BODY + 1));

    assertThat(answer(send(connect(1), text))).startsWith("HTTP/1.1 " + code).endsWith("refused");
  }

  @Test
  void givenACallerWhoWaitsForLeave_whenItsBodyFits_thenCallerGetsItAndItArrivesWhole() {
    String body = "x".repeat(HttpFixture.MAX_BODY);
    HttpRequest.Builder request =
        http.request("/echo").expectContinue(true).POST(HttpRequest.BodyPublishers.ofString(body));

    assertThat(http.send("", request).body().equals(body)).isTrue();
  }

  @Test
  @Tag("tools")
  void givenAnAddressThatHoldsAllPlaces_whenAnotherComes_thenItGetsOneAndKeepsIt()
      throws IOException {
    Socket oldest = send(connect(2), ECHO);
    answer(oldest);
    for (int i = 1; i < PLACES; i++) {
      send(connect(2), HOLD);
    }
    await().until(() -> bodies.size() == PLACES);

    Socket other = connect(3);
    assertThat(answer(send(other, ECHO))).endsWith("hi");
    assertThat(isClosed(oldest)).isTrue();
    assertThatThrownBy(() -> answer(send(connect(2), ECHO))).isInstanceOf(IOException.class);
    assertThat(answer(send(other, ECHO))).endsWith("hi");
  }

  @Test
  @Tag("tools")
  void givenManyLargeBodiesThatAreOnlyAnnounced_whenAnotherComes_thenItHasRoom()
      throws IOException {
    http.close();
    http = serve(SingleNode.start(), 256);
    String announced = LARGE.replace("Content-", "Expect: 100-continue\r\nContent-");

    for (int i = 0; i < 70; i++) {
      assertThat(answer(send(connect(2), announced))).startsWith("HTTP/1.1 100");
    }

    assertThat(answer(send(connect(2), LARGE + LARGE_BODY))).startsWith("HTTP/1.1 200");
  }

  @Test
  @Tag("tools")
  void givenAnAddressWhoseBodiesFillItsShare_whenItSendsMore_thenOnlyItIsRefusedForAWhile()
      throws IOException {
    http.close();
    http = serve(SingleNode.start(), 256);
    String held = LARGE.replace("/echo", "/hold") + LARGE_BODY;
    for (int i = 1; i <= 32; i++) {
      int arrived = i;
      send(connect(2), held);
      await().pollInterval(Duration.ofMillis(2)).until(() -> bodies.size() == arrived);
    }

    assertThat(answer(send(connect(2), held)))
        .startsWith("HTTP/1.1 429")
        .contains("Retry-After: 1");
    assertThat(answer(send(connect(3), LARGE + LARGE_BODY))).startsWith("HTTP/1.1 200");
    released.complete(null);
    await().until(() -> answer(send(connect(2), LARGE + LARGE_BODY)).startsWith("HTTP/1.1 200"));
  }

  @Test
  void givenAnAdapterThatCannotRefuse_whenItMust_thenTheConnectionEndsAtOnce() throws IOException {
    assertThat(isClosed(send(connect(1), "GET /broken HTTP/1.1\r\n\r\n"))).isTrue();
  }

  @Test
  void givenAnOldConnection_whenItIsAnswered_thenItEnds() throws IOException {
    Socket silent = send(connect(1), "GET /echo HT");
    Socket busy = send(connect(1), HOLD);
    await().until(() -> bodies.size() == 1);
    nanos.addAndGet(Duration.ofMinutes(31).toNanos());

    assertThat(isClosed(silent)).isTrue();
    released.complete(null);
    assertThat(answer(busy)).contains("Connection: close").endsWith("held");
    assertThat(isClosed(busy)).isTrue();
  }

  @Test
  void givenARequestUnderWay_whenThePlaneStops_thenItIsStillAnswered() throws IOException {
    Socket idle = send(connect(1), ECHO);
    answer(idle);
    Socket busy = send(connect(1), HOLD);
    await().until(() -> bodies.size() == 2);

    CompletableFuture<Void> stopped = CompletableFuture.runAsync(http.plane()::close);
    assertThat(isClosed(idle)).isTrue();
    assertThat(stopped).isNotDone();
    released.complete(null);
    assertThat(answer(busy)).contains("Connection: close").endsWith("held");
    stopped.join();
  }

  @Test
  void givenMembersThatCouldNotReadAnAdapter_whenItAsks_thenNothingReachesTheLog() {
    assertThat(http.send("admin", http.request("/ask")).statusCode()).isEqualTo(200);
    http.close();
    http = serve(SingleNode.startAt(Feature.PROTOCOL_ADAPTERS.level() - 1), PLACES);
    long before = http.node().auditSequence();

    HttpResponse<String> answer = http.send("admin", http.request("/ask"));

    assertThat(answer.body()).contains("need feature level 10");
    assertThat(http.node().auditSequence()).isEqualTo(before);
  }

  private HttpFixture serve(SingleNode node, int places) {
    TimeSource time =
        new TimeSource() {
          @Override
          public Instant now() {
            return Instant.EPOCH;
          }

          @Override
          public long nanos() {
            return nanos.get();
          }
        };
    return new HttpFixture(node, directory, List.of(new EchoAdapter()), places, time);
  }

  /** Connects from the loopback address with this last number. */
  private Socket connect(int from) throws IOException {
    Socket socket =
        http.tls("")
            .getSocketFactory()
            .createSocket("127.0.0.1", http.port(), InetAddress.getByName("127.0.0." + from), 0);
    sockets.add(socket);
    socket.setSoTimeout(20_000);
    socket.setTcpNoDelay(true);
    return socket;
  }

  private static Socket send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    return socket;
  }

  private static String answer(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("the connection ended after: " + head);
      }
      head.append((char) next);
    }
    Matcher length = Pattern.compile("Content-Length: (\\d+)").matcher(head);
    return head
        + new String(
            in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0), ISO_8859_1);
  }

  private static boolean isClosed(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() < 0;
    } catch (SocketException | SSLException reset) {
      return true;
    }
  }

  private final class EchoAdapter implements ProtocolAdapter {
    @Override
    public String name() {
      return "echo";
    }

    @Override
    public boolean takes(HttpCall call) {
      return true;
    }

    @Override
    public CompletableFuture<HttpApiResponse> answer(HttpCall call) {
      bodies.add(call.body());
      return switch (call.rawPath()) {
        case "/hold" -> released.thenApply(none -> text(200, "held"));
        case "/broken" -> throw HttpRefusal.unknownPath();
        case "/query" -> CompletableFuture.completedFuture(text(200, call.query().toString()));
        case "/ask" ->
            call.ask(
                call.certificate(),
                ListNamespacesRequest.getDefaultInstance(),
                answer -> text(200, "asked"));
        default ->
            CompletableFuture.completedFuture(HttpApiResponse.json(200, call.body().clone()));
      };
    }

    @Override
    public HttpApiResponse refusal(HttpRefusal refusal) {
      if (refusal.httpCode() == 404) {
        throw new IllegalStateException("this front is broken");
      }
      return text(refusal.httpCode(), refusal.getMessage() + ": refused");
    }

    private static HttpApiResponse text(int code, String text) {
      return HttpApiResponse.json(code, text.getBytes(ISO_8859_1));
    }
  }
}
