// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.state.commit.CommitFixture.Told;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Callers who ask again half a millisecond after each answer, while a round takes one. */
class BatchLingerTest {
  private static final Duration PAUSE = Duration.ofNanos(500_000);

  private final CommitFixture node = new CommitFixture(1_000, 2_000).warm();
  private boolean stopped;

  private void ask() {
    node.commit.submit(
        List.of(
            node.new Told(node.command(CommitFixture.CALLER, 10)) {
              @Override
              protected void completed(CommandOutcome how) {
                super.completed(how);
                if (!stopped) {
                  node.scheduler.after(PAUSE, BatchLingerTest.this::ask);
                }
              }
            }));
  }

  /** They begin one after the other, so that at first no round has all of them. */
  private void begin(int callers) {
    for (int i = 0; i < callers; i++) {
      node.scheduler.after(Duration.ofNanos(20_000L * i), this::ask);
    }
  }

  @Test
  void givenTwoFollowersThatSendInTurn_whenTheyGoOn_thenOneEntryServesBoth() {
    forward("n2");
    node.scheduler.after(Duration.ofNanos(300_000), () -> forward("n3"));

    node.runFor(Duration.ofMillis(30));

    assertThat(node.log.commandsOf(node.log.entries.size() - 1)).hasSize(2);
  }

  private void forward(String follower) {
    var unused =
        node.commit
            .accept(node.batchOf(follower, 10))
            .thenRun(() -> node.scheduler.after(PAUSE, () -> forward(follower)));
  }

  @Test
  void givenManyCallers_whenTheyAskAgainAndAgain_thenOneRoundServesNearlyAll() {
    begin(100);
    node.runFor(Duration.ofMillis(50));
    int before = node.log.entries.size();

    node.runFor(Duration.ofMillis(50));

    for (int i = before; i < node.log.entries.size(); i++) {
      assertThat(node.log.commandsOf(i)).hasSizeGreaterThan(80);
    }
    assertThat(node.log.entries.size() - before).isGreaterThan(25);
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

  @Test
  void givenFewCallers_whenTheyAsk_thenNobodyWaits() {
    begin(1);
    node.runFor(Duration.ofMillis(29));

    assertThat(node.log.entries).hasSize(20);
  }

  @Test
  void givenManyCallersWhoLeave_whenOneIsLeft_thenCallerWaitsOnceAndNotLonger() {
    begin(100);
    node.runFor(Duration.ofMillis(50));
    stopped = true;
    node.runFor(Duration.ofMillis(20));

    Told last = node.submit(CommitFixture.CALLER, 10);
    node.runFor(BatchLinger.LONGEST.plusMillis(1));
    assertThat(last.times).isEqualTo(1);

    Told next = node.submit(CommitFixture.CALLER, 10);
    node.runFor(Duration.ofMillis(1));
    assertThat(next.times).isEqualTo(1);
  }
}
