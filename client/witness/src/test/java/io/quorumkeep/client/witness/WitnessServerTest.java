// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorumkeep.client.audit.SignedTrail;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.tls.TestPki;
import io.quorumkeep.tls.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class WitnessServerTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final InetSocketAddress ANY_PORT = new InetSocketAddress(LOOPBACK, 0);

  private final SignedTrail cluster = SignedTrail.honest();
  private final String last = "/" + CosignedCheckpoint.hashOf(cluster.origin()) + "/checkpoint";

  @TempDir Path home;
  private HttpClient http = HttpClient.newHttpClient();
  private Witness witness;

  @BeforeEach
  void start() throws IOException {
    Path trust = Files.writeString(home.resolve("trust"), cluster.keys());
    witness =
        new Witness(
            new Witness.Dependencies(
                home, FileCosigner.in(home), "example.org/w", trust, List.of()),
            line -> {});
  }

  @AfterEach
  void stop() throws IOException {
    witness.close();
  }

  @Test
  void givenServer_whenAskedOverHttp_thenItSpeaksTheProtocol() throws Exception {
    try (WitnessServer server = new WitnessServer(witness, ANY_PORT, null)) {
      assertThat(get(server, last).statusCode()).isEqualTo(404);

      String cosignature = post(server, cluster.offer(0, 3)).body();
      HttpResponse<String> conflict = post(server, cluster.offer(0, 5));

      assertThat(cosignature).startsWith("— example.org/w ");
      assertThat(get(server, last).body()).isEqualTo(cluster.note(3) + cosignature);
      assertThat(conflict.statusCode()).isEqualTo(409);
      assertThat(conflict.headers().firstValue("Content-Type")).hasValue("text/x.tlog.size");
      assertThat(conflict.body()).isEqualTo("3\n");
      assertThat(get(server, "/wrong-prefix" + last).statusCode()).isEqualTo(400);
    }
  }

  @Test
  void givenClusterThatToldItsName_whenAskedAfterARestart_thenOnlyThatNameHasItsCheckpoint()
      throws Exception {
    String name = CosignedCheckpoint.hashOf("example.org/production");
    String other = CosignedCheckpoint.hashOf("example.org/staging");
    witness.add(cluster.offer(0, 3), name);
    assertThat(witness.add(cluster.offer(3, 3), other).status()).as("a replay").isEqualTo(200);
    stop();
    start();

    try (WitnessServer server = new WitnessServer(witness, ANY_PORT, null)) {
      assertThat(get(server, "/named/" + name).body()).startsWith(cluster.note(3).toString());
      assertThat(get(server, "/named/" + other).statusCode()).isEqualTo(404);
    }
  }

  @Test
  @Tag("slow")
  void givenCertificate_whenAsked_thenItAnswersOverTls() throws Exception {
    TestPki pki = TestPki.create(home, "witness");
    KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
    authorities.load(null, null);
    authorities.setCertificateEntry("ca", Pem.certificates("authority", pki.authority()).get(0));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(authorities);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    http = HttpClient.newBuilder().sslContext(tls).build();
    TlsFiles files = new TlsFiles(pki.node(), TestPki.keyOf(pki.node()), pki.node());

    try (WitnessServer server = new WitnessServer(witness, ANY_PORT, files)) {
      assertThat(server.address()).hasScheme("https");
      assertThat(post(server, cluster.offer(0, 3)).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void givenBodyThatIsTooLong_whenAnnounced_thenItIsRefusedUnread() throws IOException {
    try (WitnessServer server = new WitnessServer(witness, ANY_PORT, null);
        Socket socket = connect(server)) {
      int length = WitnessServer.MAX_BODY_BYTES + 1;
      send(socket, "POST /add-checkpoint HTTP/1.1\r\nContent-Length: " + length + "\r\n\r\n");

      assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8)).endsWith(" 413");
    }
  }

  @Test
  void givenCallerThatNeverEnds_whenTimeIsOver_thenItsConnectionIsClosed() throws IOException {
    try (WitnessServer server = new WitnessServer(witness, ANY_PORT, null, Duration.ofMillis(200));
        Socket socket = connect(server)) {
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void givenAllConnectionsOfAnAddress_whenOneMoreComes_thenItIsClosedUntilOneEnds()
      throws Exception {
    List<Socket> open = new ArrayList<>();
    try (WitnessServer server = new WitnessServer(witness, ANY_PORT, null)) {
      for (int i = 0; i <= WitnessServer.MAX_CONNECTIONS_OF_ADDRESS; i++) {
        open.add(connect(server));
      }
      assertThat(open.get(open.size() - 1).getInputStream().read()).isEqualTo(-1);

      send(open.get(0), "nonsense\r\n\r\n");

      assertThat(new String(open.get(0).getInputStream().readAllBytes(), UTF_8)).contains(" 400 ");
      assertThat(get(server, last).statusCode()).isEqualTo(404);
    } finally {
      for (Socket socket : open) {
        socket.close();
      }
    }
  }

  @Test
  void givenPortThatIsTaken_whenStarted_thenItSaysSo() throws IOException {
    try (WitnessServer first = new WitnessServer(witness, ANY_PORT, null)) {
      InetSocketAddress taken = new InetSocketAddress(LOOPBACK, first.address().getPort());

      assertThatIOException()
          .isThrownBy(() -> new WitnessServer(witness, taken, null))
          .withMessageContaining("cannot listen on");
    }
  }

  private static Socket connect(WitnessServer server) throws IOException {
    Socket socket = new Socket(LOOPBACK, server.address().getPort());
    socket.setSoTimeout(20_000);
    return socket;
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
  }

  private HttpResponse<String> get(WitnessServer server, String path) throws Exception {
    return http.send(
        HttpRequest.newBuilder(server.address().resolve(path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private HttpResponse<String> post(WitnessServer server, String body) throws Exception {
    return http.send(
        HttpRequest.newBuilder(server.address().resolve("/add-checkpoint"))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
