// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static io.quorumkeep.client.fake.FakeCluster.SHORT_DEADLINE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.tls.TestPki;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom the client believes, and what it says about files that it cannot use. */
@Timeout(240)
class TransportSecurityTest {
  @TempDir Path directory;
  @TempDir Path otherDirectory;

  private TestPki pki;
  private TestPki other;

  @BeforeEach
  void makeTwoAuthorities() {
    pki = TestPki.create(directory, "ours");
    other = TestPki.create(otherDirectory, "theirs");
  }

  @Test
  void givenNodeOfAnotherCa_whenCalled_thenItIsNotBelieved() {
    try (FakeNode node = healthy(FakeNode.start(pki));
        QuorumkeepClient client = clientOf(node, pki.caller(), other.authority())) {

      var failure =
          catchThrowableOfType(QuorumkeepException.Unavailable.class, () -> status(client));

      assertThat(failure.reason()).isEqualTo("TLS_HANDSHAKE_FAILED");
      assertThat(failure.metadata()).containsEntry("tls", "NODE_OF_OTHER_AUTHORITY");
      assertThat(failure).hasMessageContaining("certification path");
      assertThat(failure.failure().attempts()).isEqualTo(1);
      assertThat(node.requests(GetClusterStatusRequest.class)).isEmpty();
    }
  }

  @Test
  void givenNodeWithAnotherName_whenCalled_thenItIsNotBelieved() {
    try (FakeNode node = healthy(FakeNode.start(pki, pki.misnamedNode(), "TLSv1.3"));
        QuorumkeepClient client = clientOf(node, pki.caller(), pki.authority())) {

      var failure =
          catchThrowableOfType(QuorumkeepException.Unavailable.class, () -> status(client));

      assertThat(failure.reason()).isEqualTo("TLS_HANDSHAKE_FAILED");
      assertThat(failure.metadata()).containsEntry("tls", "NODE_OF_OTHER_NAME");
      assertThat(node.requests(GetClusterStatusRequest.class)).isEmpty();
    }
  }

  @Test
  void givenNodeThatOnlySpeaksTls12_whenCalled_thenThereIsNoConnection() {
    try (FakeNode node = healthy(FakeNode.start(pki, pki.node(), "TLSv1.2"));
        QuorumkeepClient client = clientOf(node, pki.caller(), pki.authority())) {

      var failure =
          catchThrowableOfType(QuorumkeepException.Unavailable.class, () -> status(client));

      assertThat(failure.reason()).isEqualTo("TLS_HANDSHAKE_FAILED");
      assertThat(failure.metadata()).containsEntry("tls", "OLD_TLS");
    }
  }

  @Test
  @Tag("slow")
  void givenCallerOfAnotherCa_whenItCalls_thenTheNodeRefusesIt() {
    try (FakeNode node = healthy(FakeNode.start(pki));
        QuorumkeepClient client = clientOf(node, other.caller(), pki.authority())) {

      var failure =
          catchThrowableOfType(
              QuorumkeepException.Unavailable.class,
              () -> status(client.withDeadline(SHORT_DEADLINE)));

      assertThat(failure.metadata()).containsEntry("tls", "CALLER_REFUSED");
      assertThat(node.requests(GetClusterStatusRequest.class)).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-9, NODE_EXPIRED, has expired",
    "9, NODE_NOT_YET_VALID, is not yet valid",
  })
  void givenNodeWithOtherDates_whenCalled_thenItSaysSoAndWhatTheClockSays(
      int days, String problem, String words) {
    Path caller = pki.caller();
    pki.validFrom(Instant.now().plus(Duration.ofDays(days)));
    try (FakeNode node = healthy(FakeNode.start(pki));
        QuorumkeepClient client = clientOf(node, caller, pki.authority())) {

      var failure =
          catchThrowableOfType(QuorumkeepException.Unavailable.class, () -> status(client));

      assertThat(failure.metadata()).containsEntry("tls", problem);
      assertThat(failure).hasMessageContaining(words).hasMessageContaining("this machine's clock");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {-9, 9})
  void givenCallerWithOtherDates_whenItCalls_thenItSaysThatTheNodeMindsThem(int days) {
    try (FakeNode node = healthy(FakeNode.start(pki))) {
      pki.validFrom(Instant.now().plus(Duration.ofDays(days)));
      try (QuorumkeepClient client = clientOf(node, pki.caller(), pki.authority())) {

        var failure =
            catchThrowableOfType(QuorumkeepException.Unavailable.class, () -> status(client));

        assertThat(failure.metadata()).containsEntry("tls", "CALLER_NOT_VALID_NOW");
        assertThat(failure).hasMessageContaining("the client certificate");
      }
    }
  }

  @Test
  void givenServerWithoutTls_whenCalled_thenItSaysSo() throws IOException {
    try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Void> served =
          CompletableFuture.runAsync(() -> {
            try (Socket socket = plain.accept()) {
              socket.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
              var unused = socket.getInputStream().readAllBytes();
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
      try (QuorumkeepClient client =
          builder(pki.caller())
              .nodes("127.0.0.1:" + plain.getLocalPort())
              .trust(pki.authority())
              .build()) {

        var failure =
            catchThrowableOfType(QuorumkeepException.Unavailable.class, () -> status(client));

        assertThat(failure.metadata()).containsEntry("tls", "NO_TLS");
        assertThat(failure).hasMessageContaining("does not speak TLS");
      }
      assertThat(served).isNotCancelled();
    }
  }

  /** Its machine takes the connection, but the process has no time yet. */
  @Test
  @Tag("slow")
  void givenNodeTooBusyForTheHandshake_whenCalled_thenItIsAskedUntilTheTimeIsOver()
      throws IOException {
    try (ServerSocket busy = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
        QuorumkeepClient client =
            builder(pki.caller())
                .nodes("127.0.0.1:" + busy.getLocalPort())
                .trust(pki.authority())
                .adminDeadline(Duration.ofSeconds(12))
                .maxAttempts(2)
                .build()) {
      long start = System.nanoTime();

      var failure = catchThrowableOfType(QuorumkeepException.class, () -> status(client));

      assertThat(failure.reason()).isNotEqualTo("TLS_HANDSHAKE_FAILED");
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(11));
    }
  }

  @Test
  void givenTwoNodesByTwoNames_whenCalled_thenEachIsCheckedAgainstItsOwn() {
    try (FakeNode first = healthy(FakeNode.start(pki));
        FakeNode second = healthy(FakeNode.start(pki));
        QuorumkeepClient client =
            QuorumkeepClient.builder()
                .nodes("127.0.0.1:" + first.port() + ", localhost:" + second.port())
                .identity(pki.caller(), TestPki.keyOf(directory.resolve("caller.crt")))
                .trust(pki.authority())
                .build()) {

      while (first.requests(GetClusterStatusRequest.class).isEmpty()
          || second.requests(GetClusterStatusRequest.class).isEmpty()) {
        status(client);
      }
    }
  }

  @Test
  void givenMissingFile_whenBuilt_thenItIsNamed() {
    Path missing = directory.resolve("nowhere.crt");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder(pki.caller()).trust(missing).build())
        .withMessage("the CA file %s does not exist", missing);
  }

  @Test
  void givenKeyInPlaceOfCertificate_whenBuilt_thenItSaysWhatIsMissing() {
    Path key = TestPki.keyOf(pki.caller());

    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder(pki.caller()).trust(key).build())
        .withMessageContaining("contains no \"BEGIN CERTIFICATE\" block");
  }

  @Test
  void givenKeyOfAnotherCertificate_whenBuilt_thenItSaysThatTheyDoNotMatch() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            QuorumkeepClient.builder()
                .nodes("127.0.0.1")
                .identity(pki.caller(), TestPki.keyOf(other.caller()))
                .trust(pki.authority())
                .build())
        .withMessageContaining("does not match the certificate");
  }

  @Test
  void givenEncryptedKey_whenBuilt_thenItSaysHowToDecryptIt() throws IOException {
    Path key = TestPki.keyOf(pki.caller());
    String text = Files.readString(key);
    Files.writeString(key, text.replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> build(key))
        .withMessageContaining("is encrypted; decrypt it with: openssl pkey -in " + key);
  }

  @Test
  void givenDamagedKey_whenBuilt_thenTheMessageDoesNotQuoteIt() throws IOException {
    Path key = TestPki.keyOf(pki.caller());
    Files.writeString(key, "-----BEGIN PRIVATE KEY-----\nMIGHAgEA\n-----END PRIVATE KEY-----\n");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> build(key))
        .withMessageContaining("cannot be read as the EC key")
        .withMessageNotContaining("MIGHAgEA")
        .withNoCause();
  }

  @Test
  void givenNothing_whenBuilt_thenItSaysWhatIsMissing() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> QuorumkeepClient.builder().build())
        .withMessageContaining("nodes are missing");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> QuorumkeepClient.builder().nodes("a:1").build())
        .withMessageContaining("identity is missing");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder(pki.caller()).build())
        .withMessageContaining("trust is missing");
  }

  private static void status(QuorumkeepClient client) {
    client.admin().getClusterStatus(GetClusterStatusRequest.getDefaultInstance());
  }

  private void build(Path key) {
    QuorumkeepClient.builder()
        .nodes("127.0.0.1")
        .identity(directory.resolve("caller.crt"), key)
        .trust(pki.authority())
        .build()
        .close();
  }

  private static QuorumkeepClientBuilder builder(Path certificate) {
    return QuorumkeepClient.builder()
        .nodes("127.0.0.1")
        .identity(certificate, TestPki.keyOf(certificate));
  }

  private static QuorumkeepClient clientOf(FakeNode node, Path certificate, Path authority) {
    return QuorumkeepClient.builder()
        .nodes(node.address())
        .identity(certificate, TestPki.keyOf(certificate))
        .trust(authority)
        .build();
  }

  private static FakeNode healthy(FakeNode node) {
    return node.answer("GetClusterStatus", GetClusterStatusResponse.getDefaultInstance());
  }
}
