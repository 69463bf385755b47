// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What keeps the backlog of one caller out of the way of the others. */
class FloodTest {
  private static final Principal FLOODER = new Principal("spiffe://test/flooder");
  private static final PeerId OTHER = new PeerId("n2");

  private final CommitFixture node = new CommitFixture(1_024, 8_192);

  @Test
  void givenSlowResponses_whenMuchIsWaiting_thenBatchesShrinkUntilResponsesAreFastAgain() {
    BatchController limit = node.commit.controller();

    assertThat(limit.size(256)).as("at first").isEqualTo(BatchController.MIN_SIZE);

    answer(limit, Duration.ofNanos(400_000));
    assertThat(limit.size(256)).isEqualTo(49);

    answer(limit, Duration.ofNanos(60_000));
    assertThat(limit.size(5_000)).isEqualTo(BatchController.EFFICIENT_SIZE);
    assertThat(limit.size(256)).isGreaterThanOrEqualTo(256);

    answer(limit, Duration.ofNanos(2_000));
    assertThat(limit.size(5_000)).isEqualTo(1_024);
  }

  private static void answer(BatchController limit, Duration each) {
    for (int i = 0; i < 30; i++) {
      int requests = limit.size(5_000);
      limit.answered(requests, requests * each.toNanos());
    }
  }

  @Test
  void givenPeerThatLags_whenOneCallerHasABacklog_thenOnlyThatIsHeldBackAndOnlyForAWhile() {
    Objects.requireNonNull(node.warm().commit.peerHandlers().get(ApplyBackpressure.METHOD))
        .handle(OTHER, ByteString.EMPTY)
        .join();
    List<CommitFixture.Told> flood = node.submit(FLOODER, 10, 4_000);
    CommitFixture.Told quiet = node.submit(CommitFixture.CALLER, 10);

    node.runFor(Duration.ofMillis(2));

    assertThat(node.log.commandsOf(0)).hasSize(BatchController.MIN_SIZE);
    assertThat(quiet.outcome).isNotNull();
    node.runFor(ApplyBackpressure.HOLD.multipliedBy(2));
    assertThat(flood).allMatch(told -> told.outcome != null);
    int next = node.log.entries.size();
    var unused = node.submit(FLOODER, 10, 4_000);
    node.runFor(Duration.ofMillis(5));
    assertThat(node.log.commandsOf(next)).hasSizeGreaterThan(BatchController.EFFICIENT_SIZE);
  }

  @Test
  void givenAppliedEntry_whenThisNodeLags_thenItAsksTheOthersUnlessItIsCatchingUp() {
    ApplyBackpressure backpressure = new ApplyBackpressure(node.scheduler);
    RaftStatus status =
        new RaftStatus(
            CommitFixture.SELF,
            OTHER,
            1,
            1_000,
            0,
            Stream.of(CommitFixture.SELF, OTHER)
                .map(id -> new Peer(id, "127.0.0.1:1", "127.0.0.1:2", true))
                .toList());

    assertThat(backpressure.isDue(990, status)).as("the first of a burst").isFalse();
    assertThat(backpressure.isDue(1_000, status)).isFalse();
    node.runFor(ApplyBackpressure.PATIENCE);
    assertThat(backpressure.isDue(990, status)).as("the first of the next burst").isFalse();
    node.runFor(ApplyBackpressure.PATIENCE);
    assertThat(backpressure.isDue(1_000 - ApplyBackpressure.TOLERATED_LAG, status)).isFalse();
    assertThat(backpressure.isDue(999 - ApplyBackpressure.MAX_LAG, status)).isFalse();
    assertThat(backpressure.isDue(990, status)).isTrue();
    assertThat(backpressure.isDue(991, status)).as("again at once").isFalse();

    ApplyBackpressure.request(node.channel, status);
    assertThat(node.channel.calls).extracting(CommitFixture.Call::peer).containsExactly(OTHER);
  }

  @Test
  void givenCallerNearItsQuota_whenABatchCallWouldNotFit_thenOnlyThatCallerIsOverQuota() {
    var unused = node.submit(FLOODER, 10, 4_000);

    assertThat(node.commit.isOverQuota(FLOODER, 96)).isFalse();
    assertThat(node.commit.isOverQuota(FLOODER, 97)).isTrue();
    assertThat(node.commit.isOverQuota(CommitFixture.CALLER, 256)).isFalse();
    assertThat(node.commit.hasBacklog(FLOODER)).isTrue();
    assertThat(node.commit.hasBacklog(CommitFixture.CALLER)).isFalse();
  }
}
