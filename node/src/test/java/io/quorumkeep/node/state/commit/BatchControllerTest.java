// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.commit.CommitFixture.Told;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A round takes a millisecond, and callers ask again half a millisecond after each response. */
class BatchControllerTest {
  private static final Duration PAUSE = Duration.ofNanos(500_000);
  private static final int FULL = 200;

  private CommitFixture node = new CommitFixture(FULL, 4_000).warm();
  private long longestNanos;

  /** Sends so many requests in one call, again and again. */
  private void call(int requests) {
    long began = node.scheduler.nanos();
    node.commit.submit(
        IntStream.range(0, requests)
            .<PendingRequest>mapToObj(i ->
                node.new Told(node.command(CommitFixture.CALLER, 10)) {
                  @Override
                  protected void completed(CommandOutcome how) {
                    longestNanos = Math.max(longestNanos, node.scheduler.nanos() - began);
                    if (i == 0) {
                      node.scheduler.after(PAUSE, () -> call(requests));
                    }
                  }
                })
            .toList());
  }

  private void forward(String follower) {
    var unused =
        node.commit
            .accept(node.batchOf(follower, 10))
            .thenRun(() -> node.scheduler.after(PAUSE, () -> forward(follower)));
  }

  /** Throttles the first periods of a second, and returns how many entries it had. */
  private int runSecond(int throttled) {
    node.log.entries.clear();
    for (int period = 0; period < 10; period++) {
      node.throttledPeriods += period < throttled ? 1 : 0;
      node.runFor(Duration.ofMillis(100));
    }
    return node.log.entries.size();
  }

  /** Lets a batch of two calls leave, and then this much of the next interval pass. */
  private void sendThrottledBatchAt(int millis) {
    runSecond(10);
    var unused = node.submit(CommitFixture.CALLER, 10, 2);
    node.runFor(Duration.ofMillis(42 + millis - node.scheduler.now().toEpochMilli() % 40));
    node.log.entries.clear();
  }

  @ParameterizedTest
  @CsvSource({"50, 25", "125, 10", "0, 667"})
  void givenSeveralCallers_whenThrottled_thenEntriesAreFewerWithinTheDelay(
      int maxMillis, int entries) {
    node = new CommitFixture(FULL, 4_000, Duration.ofMillis(maxMillis));
    IntStream.range(0, 3).forEach(caller -> call(1));
    runSecond(10);

    assertThat(runSecond(10)).isEqualTo(entries);
    assertThat(node.commit.controller().delay()).hasMillis(maxMillis);
    assertThat(Duration.ofNanos(longestNanos))
        .isLessThanOrEqualTo(Duration.ofMillis(maxMillis + 1));
  }

  @Test
  void givenLongThrottling_whenItEnds_thenSoDoesTheIntervalWithinSeconds() {
    IntStream.range(0, 3).forEach(caller -> call(1));
    IntStream.range(0, 30).forEach(second -> runSecond(10));

    IntStream.range(0, 7).forEach(second -> runSecond(0));

    assertThat(runSecond(0)).isGreaterThan(650);
    assertThat(node.commit.controller().delay()).isEqualTo(BatchController.MIN_LINGER);
  }

  @Test
  void givenThrottlingThatIsRareOrLongAgo_whenCallersAsk_thenNobodyWaits() {
    node.throttledPeriods = 1_000;
    node.runFor(Duration.ofMinutes(1));
    IntStream.range(0, 3).forEach(caller -> call(1));

    assertThat(IntStream.range(0, 5).map(second -> runSecond(1))).allMatch(each -> each > 650);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 64})
  void givenLoneCaller_whenThrottled_thenItNeverWaits(int requestsPerCall) {
    call(requestsPerCall);

    assertThat(runSecond(10)).isGreaterThan(650);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 25, 65})
  void givenThrottledNode_whenACallComesAtAnyTime_thenItLeavesWithThoseOfOthers(int millis) {
    sendThrottledBatchAt(millis);

    var unused = node.submit(CommitFixture.CALLER, 10);
    node.runFor(Duration.ofMillis(40));

    assertThat(LogCodec.decodeEntry(node.log.entries.get(0)).proposedAt().toEpochMilli() % 40)
        .isZero();
  }

  @Test
  void givenBatchThatAwaitsTheInterval_whenItFillsUp_thenItLeavesAtOnce() {
    sendThrottledBatchAt(0);
    var unused = node.submit(CommitFixture.CALLER, 10);
    node.runFor(PAUSE);
    assertThat(node.log.entries).isEmpty();

    var unusedMore = node.submit(CommitFixture.CALLER, 10, FULL - 1);
    node.runFor(PAUSE);

    assertThat(node.log.commandsOf(0)).hasSize(FULL);
  }

  @Test
  void givenThrottledLeader_whenANodeIsMissing_thenAForwardedBatchWaitsOnlyForTheLinger() {
    sendThrottledBatchAt(0);
    var unused = node.submit(CommitFixture.CALLER, 10);
    CompletableFuture<ByteString> shared = node.commit.accept(node.batchOf("n2", 10));
    node.runFor(Duration.ofMillis(2));
    assertThat(shared).isDone();
    node.log.announcements = 0;

    CompletableFuture<ByteString> alone = node.commit.accept(node.batchOf("n2", 10));

    node.runFor(Duration.ofMillis(9));
    assertThat(alone).isNotDone();
    node.runFor(Duration.ofMillis(3));
    assertThat(alone).isDone();
    assertThat(node.log.announcements).isOne();
  }

  @Test
  void givenColdNode_whenThrottled_thenItsBatchesAreLarger() {
    node = new CommitFixture(FULL, 4_000);

    runSecond(10);

    assertThat(node.commit.controller().size(FULL)).isEqualTo(3 * BatchController.MIN_SIZE);
  }

  @Test
  void givenTwoFollowersThatSendInTurn_whenTheyGoOn_thenOneEntryServesBoth() {
    forward("n2");
    node.scheduler.after(Duration.ofNanos(300_000), () -> forward("n3"));

    node.runFor(Duration.ofMillis(30));

    assertThat(node.log.commandsOf(node.log.entries.size() - 1)).hasSize(2);
  }

  @Test
  void givenAnswersThatTakeLong_whenMoreCallersCome_thenTheyWaitInOneBatchAndNotInMany() {
    Deque<Runnable> answers = new ArrayDeque<>();
    node.responder = answers::add;
    for (int i = 0; i < 20; i++) {
      var unused = node.submit(CommitFixture.CALLER, 10);
      node.runFor(Duration.ofMillis(2));
    }
    assertThat(node.log.entries).hasSize(2);

    answers.remove().run();
    node.runFor(Duration.ofMillis(1));

    assertThat(node.log.entries).hasSize(3);
    assertThat(node.log.commandsOf(2)).hasSize(18);
  }

  @Test
  void givenAnswersThatTakeLong_whenAnotherNodeSendsABatch_thenThatDoesNotWait() {
    node.responder = new ArrayDeque<Runnable>()::add;
    for (int i = 0; i < 3; i++) {
      var unused = node.submit(CommitFixture.CALLER, 10);
      node.runFor(Duration.ofMillis(2));
    }

    CompletableFuture<ByteString> answer = node.commit.accept(node.batchOf("n2", 10));
    node.runFor(Duration.ofMillis(2));

    assertThat(answer).isDone();
  }

  @Test
  void givenAClientThatSendsBatchesToAllNodesInTurn_whenFollowersForwardThem_thenNoneWaits() {
    for (int turn = 0; turn < 3; turn++) {
      node.commit.submit(
          Stream.<PendingRequest>generate(
                  () -> node.new Told(node.command(CommitFixture.CALLER, 10)))
              .limit(100)
              .toList());
      node.runFor(Duration.ofNanos(500_000));
      // Anything may run the loop while those requests are held.
      node.commit.applied(Long.MAX_VALUE, List.of());
      node.runFor(Duration.ofMillis(1));
      for (String follower : List.of("n2", "n3")) {
        CompletableFuture<ByteString> answer = node.commit.accept(node.batchOf(follower, 10));
        node.runFor(Duration.ofNanos(1_500_000));

        assertThat(answer).isDone();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"20, 50", "1000, 25"})
  void givenOnlyTheLeaderIsThrottled_whenCallersAsk_thenItsIntervalAppliesWithinTheDelay(
      int millis, int batches) {
    node.commit.controller().follow(() -> Duration.ofMillis(millis));
    IntStream.range(0, 3).forEach(caller -> call(1));
    runSecond(0);

    assertThat(runSecond(0)).isEqualTo(batches);
    assertThat(node.commit.controller().ownInterval()).isZero();
  }

  @Test
  void givenThrottledLeader_whenOnlyOneNodeAtATimeHasCalls_thenItsFollowersDoNotWait() {
    forward("n2");
    runSecond(10);
    assertThat(node.commit.controller().intervalForFollowers()).isZero();

    forward("n3");
    runSecond(10);
    assertThat(node.commit.controller().intervalForFollowers()).hasMillis(40);
  }

  @ParameterizedTest
  @CsvSource({"1, 25", "64, 77"})
  void givenLeaderThatAsksForAnInterval_whenCallsComeOneAtATime_thenTheyWaitForIt(
      int requests, int entries) {
    node.commit.controller().follow(() -> Duration.ofMillis(40));
    call(requests);

    assertThat(runSecond(0)).isBetween(entries - 1, entries);
  }
}
