// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.crypto.bc.CertifiedKey;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.node.transport.kmip.wire.TtlvDecoder;
import java.io.EOFException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connections: who may have one, what bounds it, and what a failing node does with it. */
class KmipServerTest extends KmipTestBase {
  private static final String RANDOM = "> RNGRetrieve DataLength=4\n< RNGRetrieve Data=*";
  private static final Ttlv QUERY = KmipTestClient.request("1.4", "Query");

  private static void assertClosed(KmipTestClient client) {
    assertThatExceptionOfType(UncheckedIOException.class)
        .isThrownBy(() -> client.send(QUERY))
        .satisfies(e -> assertThat(e.getCause()).isNotInstanceOf(SocketTimeoutException.class));
  }

  private CompletableFuture<Ttlv> nextResponse() {
    return CompletableFuture.supplyAsync(client::read, task -> new Thread(task).start());
  }

  private void assertEndsByTimeout() {
    CompletableFuture<Ttlv> response = nextResponse();
    fixture.timeOutUntil(response);
    assertThatThrownBy(response::join).hasRootCauseInstanceOf(EOFException.class);
  }

  @Test
  void givenNoCertificateOrOneOfAnotherCa_whenConnecting_thenTlsRefusesIt() {
    assertClosed(fixture.connect((CertifiedKey) null));
    assertClosed(fixture.connect(fixture.pki().strangersClient("kmip/db/host")));
  }

  @Test
  void givenCertificateWithoutANamespace_whenItAsks_thenTheErrorSaysHowToEnroll() {
    KmipTestClient admin = fixture.connect(fixture.pki().client("admin"));

    admin.play("> Query\n< - fails AuthenticationNotSuccessful quorumkeep kmip enroll");

    assertClosed(admin);
  }

  @Test
  void givenCertificateNearItsEnd_whenItIsUsed_thenOneWarningAnHourForEachClient() {
    Instant expiry = fixture.pki().client("kmip/db/host").certificate().getNotAfter().toInstant();
    KmipTestClient other = fixture.connect("other");
    client.send(QUERY);
    other.send(QUERY);
    fixture.time().advance(Duration.between(fixture.time().now(), expiry).minusHours(7));
    client.send(QUERY);
    assertThat(fixture.expiryWarnings()).isZero();

    fixture.time().advance(Duration.ofHours(2));
    client.send(QUERY);
    client.send(QUERY);
    other.send(QUERY);
    assertThat(fixture.expiryWarnings()).isEqualTo(2);

    fixture.time().spend(Duration.ofHours(1));
    client.send(QUERY);
    assertThat(fixture.expiryWarnings()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"P730D, P700D", "PT1H, PT45M"})
  void givenLifetime_whenMostHasPassed_thenWarningsBegin(Duration lifetime, Duration quiet) {
    assertThat(ExpiryWarnings.beginOf(Instant.EPOCH, Instant.EPOCH.plus(lifetime)))
        .isEqualTo(Instant.EPOCH.plus(quiet));
  }

  @Test
  void givenClientWithOnlyTls12_whenConnecting_thenOnlyTheSettingLetsItIn() {
    assertClosed(fixture.connect(fixture.pki().client("kmip/db/host"), "TLSv1.2"));

    restart(SingleNode.start(), KmipFixture.Option.TLS_12);

    fixture.connect(fixture.pki().client("kmip/db/host"), "TLSv1.2").play(RANDOM);
  }

  @ParameterizedTest
  @CsvSource({
    "420078017ffffff8, at most 65536 bytes",
    "42007801ffffffff, at most 65536 bytes",
    "474554202f204854, only KMIP"
  })
  void givenBadHeader_whenOnlyItHasArrived_thenTheErrorComesAtOnce(String header, String message) {
    client.write(HexFormat.of().parseHex(header));

    assertThat(KmipTestClient.messagesIn(client.read())).contains(message);
    assertClosed(client);
  }

  @Test
  void givenMalformedOrOversizedContent_whenSent_thenItIsRefusedAndTheConnectionStays() {
    Ttlv deep = Ttlv.structure(Tag.ATTRIBUTE);
    for (int i = 0; i < TtlvDecoder.MAX_DEPTH; i++) {
      deep = Ttlv.structure(Tag.REQUEST_MESSAGE, deep);
    }
    Ttlv wide =
        Ttlv.structure(
            Tag.REQUEST_MESSAGE,
            Collections.nCopies(TtlvDecoder.MAX_ITEMS, Ttlv.structure(Tag.NAME)));
    Ttlv longBatch =
        KmipTestClient.request("1.4", Collections.nCopies(257, "Query").toArray(String[]::new));

    assertThat(KmipTestClient.messagesIn(client.send(deep))).contains("16 levels");
    assertThat(KmipTestClient.messagesIn(client.send(wide))).contains("4096 items");
    assertThat(KmipTestClient.messagesIn(client.send(longBatch))).contains("at most 256 items");
    assertThat(KmipTestClient.messagesIn(client.send(KmipTestClient.request("3.0", "Query"))))
        .contains("speaks KMIP 1.0 to 1.4");
    client.play(RANDOM);
  }

  @Test
  void givenMessagesThatAreSplitAndPipelined_whenSent_thenEachIsAnsweredInOrder() {
    ByteBuffer all = ByteBuffer.allocate(1_024);
    for (int length = 1; length <= 3; length++) {
      KmipTestClient.request("1.4", "RNGRetrieve DataLength=" + length).writeTo(all);
    }

    for (int at = 0; at < all.position(); at += 7) {
      client.write(Arrays.copyOfRange(all.array(), at, Math.min(at + 7, all.position())));
    }

    for (int length = 1; length <= 3; length++) {
      Ttlv payload = client.read().require(Tag.BATCH_ITEM).require(Tag.RESPONSE_PAYLOAD);
      assertThat(payload.require(Tag.DATA).length()).isEqualTo(length);
    }
  }

  @Test
  void givenMessageThatNeverEnds_whenTheTimeoutPasses_thenItsConnectionEndsAndAnIdleOneStays() {
    KmipTestClient idle = fixture.connect("db");
    idle.play(RANDOM);
    client.play(RANDOM);

    client.write(Arrays.copyOf(QUERY.encode(), 20));

    assertEndsByTimeout();
    idle.play(RANDOM);
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void givenCallerThatAnnouncesManyLargeMessages_whenItsShareIsUsed_thenOthersAreStillServed() {
    byte[] header =
        ByteBuffer.allocate(8).putInt(0x42007801).putInt(KmipFixture.MAX_MESSAGE - 8).array();
    Ttlv large = KmipTestClient.request("1.4", "Log LogMessage=\"" + "x".repeat(60_000) + "\"");

    await()
        .atMost(Duration.ofSeconds(50))
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          fixture.connect("loud").write(header);
          try (KmipTestClient probe = fixture.connect("loud")) {
            return KmipTestClient.messagesIn(probe.send(large)).startsWith("OVERLOADED");
          }
        });

    client.play(RANDOM);
  }

  @Test
  void givenNoQuorum_whenAKeyIsRead_thenNothingLeavesUntilItsRecordIsCommitted() {
    KmipFixture.createAes(client, "");
    Ttlv get = KmipTestClient.request("1.4", "Get ID=\"" + client.variable("$key").asText() + "\"");
    fixture.node().holdLog();

    client.write(get.encode());
    CompletableFuture<Ttlv> response = nextResponse();

    await().until(() -> fixture.node().held() == 1);
    assertThat(response).isNotDone();
    fixture.node().releaseLog();
    assertThat(KmipTestClient.messagesIn(response.join())).isEmpty();
  }

  @Test
  void givenElection_whenItEndsInTime_thenTheClientOnlyWaits() {
    client.play(RANDOM);
    fixture.node().leaderless(true);
    client.write(KmipTestClient.request("1.4", "RNGRetrieve DataLength=4").encode());
    await().until(() -> fixture.node().held() == 1);

    fixture.node().leaderless(false);

    assertThat(KmipTestClient.messagesIn(client.read())).isEmpty();
  }

  @Test
  void givenNodeWithoutALeader_whenLocating_thenItClosesTheConnectionSoThatAnotherIsTried() {
    client.play(RANDOM);
    fixture.node().refuse(RequestFailure.NO_LEADER);

    client.write(KmipTestClient.request("1.4", "Locate @Name=\"master\"").encode());

    assertEndsByTimeout();
  }

  @Test
  void givenClusterBelowItsFeatureLevel_whenLocating_thenTheErrorSaysSo() {
    fixture.close();
    fixture = new KmipFixture(SingleNode.startAt(14), directory);

    fixture
        .connect("db")
        .play("> Locate @Name=\"a\"\n< Locate fails FeatureNotSupported feature level 15");
  }
}
