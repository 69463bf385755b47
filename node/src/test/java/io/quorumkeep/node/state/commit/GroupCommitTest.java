// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static io.quorumkeep.node.state.commit.CommitFixture.CALLER;
import static io.quorumkeep.node.state.commit.CommitFixture.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.commit.CommitFixture.Call;
import io.quorumkeep.node.state.commit.CommitFixture.Told;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
  private static final PeerId FIRST = new PeerId("n2");
  private static final PeerId SECOND = new PeerId("n3");

  private final CommitFixture node = new CommitFixture(100, 1_000);

  @Test
  void givenLeaderThatHangs_whenAnotherLeads_thenTheBatchGoesThereLongBeforeTheCallTimesOut() {
    node.log.leader = FIRST;
    Told told = node.submit(CALLER, 10);
    node.runFor(Duration.ofMillis(500));

    node.log.leader = SECOND;
    node.log.term++;
    node.runFor(Duration.ofMillis(200));

    List<Call> calls = node.channel.calls;
    assertThat(calls).extracting(Call::peer).containsExactly(FIRST, SECOND);
    assertThat(calls.get(1).batch()).isEqualTo(calls.get(0).batch());
    assertThat(told.times).isZero();
  }

  @Test
  void givenLeaderThatHangs_whenThisNodeLeads_thenItProposesTheBatchItself() {
    node.log.leader = FIRST;
    node.submit(CALLER, 10);
    node.runFor(Duration.ofMillis(500));

    node.log.leader = SELF;
    node.log.term++;
    node.runFor(Duration.ofMillis(200));

    assertThat(node.log.entries).hasSize(1);
    assertThat(LogCodec.decodeEntry(node.log.entries.get(0)).batches())
        .containsExactly(LogCodec.decodeBatch(node.channel.calls.get(0).batch()));
  }

  @Test
  void givenSlowLeader_whenItStillLeads_thenNothingIsSentTwice() {
    node.log.leader = FIRST;
    node.submit(CALLER, 10);

    node.runFor(Duration.ofSeconds(2));

    assertThat(node.channel.calls).hasSize(1);
  }

  @Test
  void givenBatchThatWentToTwoLeaders_whenItIsAppliedTwice_thenItsCallerHearsOnce() {
    node.log.leader = FIRST;
    Told told = node.submit(CALLER, 10);
    node.runFor(Duration.ofMillis(1));
    node.log.leader = SECOND;
    node.log.term++;
    node.runFor(Duration.ofMillis(200));

    node.commit.applied(1, List.of(CommandOutcome.done(4, null)));
    node.commit.applied(1, List.of(CommandOutcome.done(4, null)));
    node.channel.calls.get(0).answer().complete(LeaderForwarding.answer(AppendOutcome.APPLIED));
    node.channel.calls.get(1).answer().complete(LeaderForwarding.answer(AppendOutcome.APPLIED));
    node.runFor(Duration.ofSeconds(20));

    assertThat(told.times).isEqualTo(1);
    assertThat(told.outcome).isEqualTo(CommandOutcome.done(4, null));
    assertThat(node.commit.held()).isZero();
    assertThat(node.channel.calls).hasSize(2);
  }

  @Test
  void givenBatchWhoseOutcomesCameWithASnapshot_whenItIsSkipped_thenItsCallerHearsToAskAgain() {
    node.log.leader = FIRST;
    Told told = node.submit(CALLER, 10);
    node.runFor(Duration.ofMillis(1));

    node.commit.skipped(1);
    node.runFor(Duration.ofMillis(1));

    assertThat(told.failure).isEqualTo(RequestFailure.OUTCOME_UNKNOWN);
    assertThat(node.commit.held()).isZero();
  }

  @Test
  void givenLeaderThatMustNotTellTheTime_whenAsked_thenItProposesNothingAndSaysSo() {
    node.mayTellTime = false;

    Told told = node.submit(CALLER, 10);
    CompletableFuture<ByteString> forwarded = node.commit.accept(node.batchOf("n2", 10));
    node.runFor(node.settings.requestTimeout().plusSeconds(1));

    assertThat(node.log.entries).isEmpty();
    assertThat(told.failure).isEqualTo(RequestFailure.NO_LEADER);
    assertThat(forwarded).isCompletedWithValue(LeaderForwarding.answer(AppendOutcome.NOT_PROPOSED));
  }

  @Test
  void givenLeaderThatMustNotTellTheTime_whenItMayAgain_thenItProposesWhatWaited() {
    node.mayTellTime = false;
    node.submit(CALLER, 10);
    node.runFor(Duration.ofSeconds(1));

    node.mayTellTime = true;
    node.runFor(Duration.ofMillis(100));

    assertThat(node.log.entries).hasSize(1);
  }
}
