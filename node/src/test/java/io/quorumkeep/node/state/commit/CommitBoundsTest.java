// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static io.quorumkeep.node.state.commit.CommitFixture.CALLER;
import static io.quorumkeep.node.state.commit.CommitFixture.MAX_ENTRY_BYTES;
import static io.quorumkeep.node.state.commit.CommitFixture.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.state.codec.BatchWriter;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.commit.CommitFixture.Told;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What is too large, too much, or throws, must cost nobody else anything. */
class CommitBoundsTest {
  private static final PeerId OTHER = new PeerId("n2");
  private static final Duration A_WHILE = Duration.ofSeconds(1);

  private final CommitFixture node = new CommitFixture(1_000, 10_000).warm();

  @Test
  void givenLargeRequests_whenTogetherTheyExceedAnEntry_thenAllGetThroughInSeveral() {
    List<Told> all = node.submit(CALLER, 18_000, 400);

    node.runFor(A_WHILE);

    assertThat(all).allMatch(told -> told.outcome != null && told.times == 1);
    assertThat(node.log.entries).hasSize(400 * 18_000 / MAX_ENTRY_BYTES + 1);
    assertThat(node.commit.held()).isZero();
  }

  @Test
  void givenRequestLargerThanAnEntry_whenSubmitted_thenItIsRefusedAndOthersGetThrough() {
    Told tooLarge = node.submit(CALLER, MAX_ENTRY_BYTES);
    Told largest = node.submit(CALLER, MAX_ENTRY_BYTES - BatchWriter.MAX_FRAME_BYTES - 1_000);
    Told small = node.submit(CALLER, 10);

    node.runFor(A_WHILE);

    assertThat(tooLarge.failure).isEqualTo(RequestFailure.MESSAGE_TOO_LARGE);
    assertThat(largest.outcome).isNotNull();
    assertThat(small.outcome).isNotNull();
  }

  @Test
  void givenHeldRequests_whenTheyHaveAsManyBytesAsMayBe_thenMoreAreRefused() {
    node.log.applies = false;

    List<Told> all = node.submit(CALLER, MAX_ENTRY_BYTES / 2, 100);

    assertThat(all.stream().filter(told -> told.failure == RequestFailure.OVERLOADED).count())
        .isGreaterThan(60);
  }

  @Test
  void givenCallersAreRefused_whenTheNodeAsksForSomethingItself_thenItIsTaken() {
    node.admission = RequestFailure.AUDIT_OUTBOX_FULL;
    Told refused = node.submit(CALLER, 10);
    Told taken = node.new Told(node.command(CALLER, 10));

    node.commit.submitOfSelf(List.of(taken));
    node.runFor(A_WHILE);

    assertThat(refused.failure).isEqualTo(RequestFailure.AUDIT_OUTBOX_FULL);
    assertThat(taken.outcome).isNotNull();
  }

  @Test
  void givenCallersWhoHoldAllRoom_whenTheNodeAsksForSomethingItself_thenItIsTaken() {
    node.log.applies = false;
    node.submit(CALLER, 10, 20_000);
    Told taken = node.new Told(node.command(CALLER, 10));

    node.commit.submitOfSelf(List.of(taken));
    node.runFor(A_WHILE);

    assertThat(taken.failure).isNull();
    assertThat(node.commit.held()).isLessThanOrEqualTo(10_000);
  }

  @Test
  void givenLogThatThrows_whenItWorksAgain_thenTheRequestsGetThrough() {
    node.log.thrown = new IllegalStateException("for once");
    Told told = node.submit(CALLER, 10);

    node.runFor(A_WHILE);

    assertThat(told.outcome).isNotNull();
  }

  @Test
  void givenBatchOfAnotherNode_whenItCannotBeReadOrIsTooLarge_thenItIsRefusedForGood() {
    ByteString later = ByteString.copyFrom(new byte[] {127, 1, 2, 3});
    CompletableFuture<ByteString> unreadable = node.commit.accept(later);
    CompletableFuture<ByteString> tooLarge =
        node.commit.accept(node.batchOf("n2", MAX_ENTRY_BYTES));
    CompletableFuture<ByteString> good = node.commit.accept(node.batchOf("n3", 10));

    node.runFor(A_WHILE);

    assertThat(unreadable).isCompletedWithValue(LeaderForwarding.answer(AppendOutcome.REFUSED));
    assertThat(tooLarge).isCompletedWithValue(LeaderForwarding.answer(AppendOutcome.REFUSED));
    assertThat(good).isCompletedWithValue(LeaderForwarding.answer(AppendOutcome.APPLIED));
    assertThat(node.commit.hasWaiting()).isFalse();
  }

  @Test
  void givenRequestThatTheLeaderRefuses_whenItIsInABatchOfMany_thenTheOthersGetThrough() {
    node.log.leader = OTHER;
    List<Told> all = node.submit(CALLER, 10, 50);
    Told refused = node.submit(CALLER, 999);
    all.addAll(node.submit(CALLER, 10, 50));

    for (int answered = 0; answered < 40; answered++) {
      node.runFor(Duration.ofMillis(25));
      if (answered < node.channel.calls.size()) {
        answer(node.channel.calls.get(answered));
      }
    }

    assertThat(refused.failure).isEqualTo(RequestFailure.REFUSED_BY_LEADER);
    assertThat(all).allMatch(told -> told.outcome != null);
    assertThat(node.commit.held()).isZero();
  }

  private void answer(CommitFixture.Call call) {
    var batch = LogCodec.decodeBatch(call.batch());
    if (batch.commands().stream()
        .anyMatch(command -> LogCodec.encodeCommand(command).size() > 999)) {
      call.answer().complete(LeaderForwarding.answer(AppendOutcome.REFUSED));
      return;
    }
    List<CommandOutcome> outcomes = new ArrayList<>();
    batch.commands().forEach(command -> outcomes.add(CommandOutcome.done(1, null)));
    node.commit.applied(batch.number(), outcomes);
    call.answer().complete(LeaderForwarding.answer(AppendOutcome.APPLIED));
  }

  @Test
  void givenLeaderWhoseOwnRequestsFillEveryEntry_whenOthersSendBatches_thenTheyGetTheirTurn() {
    node.submit(CALLER, 18_000, 500);
    node.runFor(Duration.ofMillis(1));

    CompletableFuture<ByteString> answer = node.commit.accept(node.batchOf("n2", 18_000));
    node.runFor(Duration.ofMillis(5));

    assertThat(answer).isCompletedWithValue(LeaderForwarding.answer(AppendOutcome.APPLIED));
  }

  @Test
  void givenProposalThatNeverEnds_whenAnotherNodeLeads_thenTheRequestsGoThere() {
    node.log.applies = false;
    node.submit(CALLER, 10);
    node.runFor(A_WHILE);

    node.log.leader = OTHER;
    node.log.term++;
    node.runFor(Duration.ofMillis(200));

    assertThat(node.channel.calls).hasSize(1);
  }

  @Test
  void givenCallerWhoCannotBeTold_whenOthersWaitInItsBatch_thenTheyAreTold() {
    Command command = node.command(CALLER, 10);
    node.commit.submit(
        List.of(
            node.new Told(command) {
              @Override
              protected void completed(CommandOutcome how) {
                throw new IllegalStateException("gone");
              }
            }));
    Told told = node.submit(CALLER, 10);

    node.runFor(A_WHILE);

    assertThat(told.outcome).isNotNull();
    assertThat(node.log.status().self()).isEqualTo(SELF);
  }
}
