// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.envelope;

import static io.quorumkeep.client.envelope.DataKeySource.Outcome.CONFIRMED;
import static io.quorumkeep.client.envelope.DataKeySource.Outcome.NO_RESPONSE;
import static io.quorumkeep.client.envelope.DataKeySource.Outcome.UNCONFIRMED;
import static io.quorumkeep.client.envelope.FakeDataKeySource.KEY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.fake.FakeCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class EnvelopeTest {
  private static final byte[] CARD = "4111".getBytes(UTF_8);
  private static final byte[] ROW = "row 7".getBytes(UTF_8);

  /** Computed with Python from the specification. The format is permanent: never change this. */
  private static final byte[] KNOWN =
      HexFormat.of()
          .parseHex(
              "e10013010100000001037061790463617264000000010001020304050607"
                  + "08090a0b0c0d0e0f9a64857a29a6931f4ebeef4b185e4e5e99b793282948"
                  + "c37ac046505e71424e0b4ce1552304051a2f6e4977b211cd6d66204e2cf3");

  private final FakeDataKeySource cluster = new FakeDataKeySource();
  private final DataKeyCache cache = new DataKeyCache(cluster, 300);
  private final Envelope cards = cache.envelope(KEY, cluster);

  @Test
  void givenEnvelopeFromAnotherImplementation_whenRead_thenItHasItsPlaintextAndVersion() {
    assertThat(cards.decrypt(KNOWN, ROW)).isEqualTo(CARD);
    assertThat(Envelope.keyVersion(KNOWN)).isEqualTo(KEY + "/versions/1");
    assertThat(Envelope.isEnvelope(KNOWN)).isTrue();
    assertThat(Envelope.isEnvelope(CARD)).isFalse();
  }

  @Test
  void givenMessagesOfManySizes_whenEncryptedAndDecrypted_thenTwoCallsServeAll() {
    for (int size : List.of(0, 1, 16, 17, 65_536)) {
      byte[] plaintext = new byte[size];
      byte[] stored = cards.encrypt(plaintext, ROW);

      assertThat(stored).isNotEqualTo(cards.encrypt(plaintext, ROW));
      assertThat(cards.decrypt(stored, ROW)).isEqualTo(plaintext);
    }
    assertThat(cluster.calls).isEqualTo(2);
  }

  @Test
  void givenAnyChangeOrTruncation_whenDecrypted_thenRefused() {
    for (int bit = 0; bit < KNOWN.length * Byte.SIZE; bit++) {
      byte[] changed = KNOWN.clone();
      changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      assertRefused(() -> cards.decrypt(changed, ROW));
    }
    for (int length = 0; length < KNOWN.length; length++) {
      byte[] truncated = Arrays.copyOf(KNOWN, length);
      assertRefused(() -> cards.decrypt(truncated, ROW));
    }
    assertRefused(() -> cards.decrypt(KNOWN, CARD));
    assertRefused(() -> cache.envelope(KEY + "2", cluster).decrypt(KNOWN, ROW));
  }

  @Test
  void givenKeyContext_whenTheCallerReusesItsArray_thenTheEnvelopeKeepsTheOriginal() {
    byte[] context = {1};
    Envelope first = cards.withKeyContext(context);
    context[0] = 2;

    first.encrypt(CARD, ROW);
    cards.withKeyContext(context).encrypt(CARD, ROW);

    assertThat(cluster.calls).isEqualTo(2);
  }

  @Test
  void givenAnotherDataKey_whenDecrypting_thenTheCommitmentRefusesIt() {
    assertThatThrownBy(() -> EnvelopeFormat.decrypt(new byte[32], KNOWN, ROW))
        .hasMessageContaining("header");
  }

  @Test
  void givenLimits_whenReached_thenTheKeyIsWipedAndReplaced() {
    for (Envelope limited : List.of(cards.withMaxMessages(2), cards.withMaxBytes(9))) {
      int before = cluster.calls;
      IntStream.range(0, 5).forEach(i -> limited.encrypt(CARD, ROW));
      assertThat(cluster.calls - before).isEqualTo(3);
    }

    assertThat(cluster.liveMaterials()).isEqualTo(2);
    assertThatIllegalArgumentException().isThrownBy(() -> cards.withMaxBytes(3).encrypt(CARD, ROW));
    assertThatIllegalArgumentException().isThrownBy(() -> cards.withMaxMessages(0));
    assertThatIllegalArgumentException().isThrownBy(() -> cards.withMaxAge(Duration.ofMillis(999)));
    assertThatIllegalArgumentException().isThrownBy(() -> cards.withKeyContext(new byte[2_049]));
  }

  @Test
  void givenMoreDataKeysThanFit_whenDecryptedTogether_thenLoadedInBatchesAndEvictedOnesAreWiped() {
    Envelope writer = cards.withMaxMessages(1);
    List<byte[]> plaintexts = IntStream.range(0, 600).mapToObj(i -> new byte[i]).toList();
    List<EncryptedData> rows =
        plaintexts.stream().map(each -> new EncryptedData(writer.encrypt(each, ROW), ROW)).toList();
    int before = cluster.calls;

    assertThat(cards.decryptAll(rows)).containsExactlyElementsOf(plaintexts);

    assertThat(cluster.calls - before).isEqualTo(3);
    assertThat(cluster.liveMaterials()).isEqualTo(cards.cachedKeys()).isEqualTo(300);
    cluster.pass(200);
    assertThat(cluster.checks).as("one lease stands for all").isEqualTo(1);
  }

  @Test
  void givenManyThreadsOfWhichOneIsInterrupted_whenTheyNeedOneKey_thenItIsLoadedOnce()
      throws Exception {
    cluster.network = new CompletableFuture<>();
    List<FutureTask<byte[]>> results = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      results.add(new FutureTask<>(() -> cards.decrypt(KNOWN, ROW)));
      threads.add(startAndAwaitBlocked(results.get(i)));
    }

    threads.get(0).interrupt();
    assertThatThrownBy(() -> results.get(0).get(30, TimeUnit.SECONDS))
        .hasCauseInstanceOf(QuorumkeepException.Cancelled.class);
    cluster.network.complete(null);

    for (FutureTask<byte[]> result : results.subList(1, 16)) {
      assertThat(result.get(30, TimeUnit.SECONDS)).isEqualTo(CARD);
    }
    assertThat(cluster.calls).isEqualTo(1);
  }

  @Test
  void givenSlowResponseAndStuckTimer_whenTheLeaseEnds_thenItCountedFromBeforeTheRequest()
      throws Exception {
    cluster.network = new CompletableFuture<>();
    FutureTask<byte[]> first = new FutureTask<>(() -> cards.encrypt(CARD, ROW));
    startAndAwaitBlocked(first);
    cluster.jump(4_000);
    cluster.network.complete(null);
    first.get(30, TimeUnit.SECONDS);
    refuse(ErrorCode.UNAVAILABLE);

    cluster.jump(5_999);
    assertThat(cards.encrypt(CARD, ROW)).isNotEmpty();
    cluster.jump(1);

    assertThatThrownBy(() -> cards.encrypt(CARD, ROW))
        .isInstanceOf(QuorumkeepException.Unavailable.class);
    assertThat(cluster.liveMaterials()).isZero();
  }

  @Test
  void givenOneLeaseOfTwoEnds_whenPolled_thenOnlyItsKeyIsWiped() {
    byte[] stored = cards.encrypt(CARD, ROW);
    cards.decrypt(stored, ROW);
    refuse(ErrorCode.PERMISSION_DENIED);

    cluster.valid = sequence -> sequence == 1;
    cluster.pass(200);

    assertThat(cluster.liveMaterials()).isEqualTo(1);
    assertThat(cards.encrypt(CARD, ROW)).isNotEmpty();
    assertThatThrownBy(() -> cards.decrypt(stored, ROW))
        .isInstanceOf(QuorumkeepException.PermissionDenied.class);
  }

  @Test
  void givenOnlyANodeWithoutQuorum_whenItResponds_thenKeysAreWipedWithinASecond() {
    cards.encrypt(CARD, ROW);
    cluster.pass(1_000);

    cluster.nodes = List.of(UNCONFIRMED, NO_RESPONSE);
    cluster.pass(800);

    assertThat(cluster.liveMaterials()).isZero();
  }

  @Test
  void givenOneGoodNodeOfThree_whenPolled_thenKeysStayUntilItReportsARevocation() {
    cluster.nodes = List.of(NO_RESPONSE, UNCONFIRMED, CONFIRMED);
    cards.encrypt(CARD, ROW);
    cluster.pass(5_000);
    assertThat(cluster.liveMaterials()).isEqualTo(1);

    cluster.valid = sequence -> false;
    cluster.pass(600);

    assertThat(cluster.liveMaterials()).isZero();
  }

  @Test
  void givenRestoredCluster_whenItConfirmsAReusedSequence_thenOnlyOlderKeysAreWiped() {
    cards.encrypt(CARD, ROW);

    cluster.restoredClusterId = "successor";
    cluster.pass(200);
    assertThat(cluster.liveMaterials()).isZero();

    cards.encrypt(CARD, ROW);
    cluster.pass(1_000);
    assertThat(cluster.liveMaterials()).isEqualTo(1);
  }

  @Test
  void givenNoNodeResponds_whenIdle_thenKeysAreWipedAtTheirAgeAndPollingStops() {
    cluster.nodes = List.of(NO_RESPONSE);
    cards.withMaxAge(Duration.ofSeconds(3)).encrypt(CARD, ROW);

    cluster.pass(2_999);
    assertThat(cluster.liveMaterials()).isEqualTo(1);
    cluster.pass(1);
    assertThat(cluster.liveMaterials()).isZero();

    int checks = cluster.checks;
    cluster.pass(1_000);
    assertThat(cluster.checks).isEqualTo(checks);
  }

  @Test
  void givenRotationThatTheWatchHasNotSeen_whenReEncrypting_thenTheNewVersionIsUsed() {
    Envelope other = cards.withMaxMessages(100);
    List<EncryptedData> rows = List.of(new EncryptedData(other.encrypt(CARD, ROW), ROW));
    cluster.version = 2;

    byte[] first = cards.reEncryptAll(rows).get(0);
    byte[] second = cards.reEncryptAll(rows).get(0);

    assertThat(List.of(first, other.encrypt(CARD, ROW)))
        .extracting(Envelope::keyVersion)
        .containsOnly(KEY + "/versions/2");
    assertThat(cards.decrypt(first, ROW)).isEqualTo(CARD);
    assertThat(EnvelopeFormat.encryptedKey(second)).isEqualTo(EnvelopeFormat.encryptedKey(first));
    assertThat(cluster.liveMaterials()).isEqualTo(cards.cachedKeys());
  }

  @Test
  void givenLoadInFlight_whenClosed_thenAllKeysAreWipedAndCallsFail() {
    cards.encrypt(CARD, ROW);
    cluster.network = new CompletableFuture<>();
    FutureTask<byte[]> late = new FutureTask<>(() -> cards.decrypt(KNOWN, ROW));
    startAndAwaitBlocked(late);

    cache.close();
    cluster.network.complete(null);

    assertThat(cluster.liveMaterials()).isZero();
    assertThatThrownBy(() -> late.get(30, TimeUnit.SECONDS))
        .hasCauseInstanceOf(QuorumkeepException.Cancelled.class);
  }

  @Test
  void givenBusyWriter_whenItsLeasesEnd_thenItKeepsItsDataKeyUntilItsMaxAge() {
    Envelope writer = cards.withMaxAge(Duration.ofSeconds(45));
    Set<ByteBuffer> dataKeys = new HashSet<>();

    for (int second = 0; second < 60; second++) {
      dataKeys.add(ByteBuffer.wrap(EnvelopeFormat.encryptedKey(writer.encrypt(CARD, ROW))));
      cluster.pass(1_000);
    }

    assertThat(dataKeys).hasSize(2);
    assertThat(cluster.calls).as("each lease of 10 s is a call").isGreaterThanOrEqualTo(6);
    assertThat(cluster.liveMaterials()).isEqualTo(1);
  }

  @Test
  void givenRefusalOrRotation_whenTheLeaseIsRenewed_thenTheKeyEndsWithItsLease() {
    for (Runnable change :
        List.<Runnable>of(() -> cluster.version = 2, () -> refuse(ErrorCode.PERMISSION_DENIED))) {
      cards.encrypt(CARD, ROW);
      change.run();

      cluster.pass(10_000);

      assertThat(cluster.liveMaterials()).isZero();
    }
  }

  @Test
  void givenIdleWriter_whenALeaseWasNotUsed_thenItIsNotRenewed() {
    cards.encrypt(CARD, ROW);

    cluster.pass(20_000);

    assertThat(cluster.calls).isEqualTo(2);
    assertThat(cluster.liveMaterials()).isZero();
  }

  @Test
  void givenSilentNode_whenKeysAreHeld_thenTheChecksStayFew() {
    cards.encrypt(CARD, ROW);
    cluster.nodes = List.of(NO_RESPONSE);
    cluster.pass(2_000);
    int before = cluster.checks;

    cluster.pass(6_000);

    assertThat(cluster.checks - before).isEqualTo(10);
  }

  @Test
  void givenKnownOutage_whenAKeyIsMissing_thenCallsFailAtOnceUntilAProbeSucceeds() {
    cluster.nodes = List.of(NO_RESPONSE);
    refuse(ErrorCode.UNAVAILABLE);
    assertThatThrownBy(() -> cards.encrypt(CARD, ROW)).hasMessageNotContaining("did not wait");
    cluster.refusal = null;
    cluster.network = new CompletableFuture<>();

    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> cards.decrypt(KNOWN, ROW)).hasMessageContaining("did not wait");
    }

    assertThat(cluster.calls).as("one call goes on in the background").isEqualTo(2);
    cluster.network = CompletableFuture.completedFuture(null);
    cluster.nodes = List.of(CONFIRMED);
    cluster.pass(500);
    assertThat(cards.encrypt(CARD, ROW)).isNotEmpty();
  }

  @Test
  void givenCallOfAnotherThread_whenJoined_thenEachKeepsItsOwnDeadline() throws Exception {
    CompletableFuture<Void> slow = new CompletableFuture<>();
    cluster.network = slow;
    startAndAwaitBlocked(new FutureTask<>(() -> cards.decrypt(KNOWN, ROW)));
    cluster.deadline = Duration.ofMillis(10);
    assertThatThrownBy(() -> cards.decrypt(KNOWN, ROW)).hasMessageContaining("within 10 ms");
    cluster.deadline = Duration.ofSeconds(60);
    FutureTask<byte[]> patient = new FutureTask<>(() -> cards.decrypt(KNOWN, ROW));
    startAndAwaitBlocked(patient);

    cluster.network = CompletableFuture.completedFuture(null);
    slow.completeExceptionally(
        QuorumkeepException.of(Failure.of(ErrorCode.DEADLINE_EXCEEDED, "30 s", ""), null));

    assertThat(patient.get(30, TimeUnit.SECONDS)).isEqualTo(CARD);
  }

  @Test
  void givenKeyThatExpiredOnItsWay_whenTheNextLoadStalls_thenTheFirstDeadlineStillHolds() {
    CompletableFuture<Void> slow = new CompletableFuture<>();
    cluster.network = slow;
    FutureTask<byte[]> call = new FutureTask<>(() -> cards.encrypt(CARD, ROW));
    startAndAwaitBlocked(call);

    cluster.jump(cluster.deadline.toMillis() - 10);
    cluster.network = new CompletableFuture<>();
    slow.complete(null);

    assertThatThrownBy(() -> call.get(cluster.deadline.toMillis() / 2, TimeUnit.MILLISECONDS))
        .hasMessageContaining("no data key within 30000 ms");
    assertThat(cluster.calls).isEqualTo(2);
  }

  private void refuse(ErrorCode code) {
    cluster.refusal = QuorumkeepException.of(Failure.of(code, "no", ""), null);
  }

  private static Thread startAndAwaitBlocked(Runnable task) {
    Thread thread = new Thread(task);
    thread.start();
    await()
        .atMost(FakeCluster.PATIENCE)
        .pollInterval(Duration.ofMillis(2))
        .until(() -> thread.getState() == Thread.State.WAITING);
    return thread;
  }

  private static void assertRefused(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            QuorumkeepException.InvalidRequest.class,
            failure -> assertThat(failure.reason()).isEqualTo("INPUT_REFUSED"));
  }
}
