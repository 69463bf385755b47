// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.StaticRaftNode;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicatedLog;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A follower that lags, and a leader whose responses the test gives. */
class ReadBarrierTest {
  private static final PeerId SELF = new PeerId("n1");
  private static final Duration A_WHILE = Duration.ofMillis(100);

  private final ManualScheduler scheduler = new ManualScheduler();
  private final List<CompletableFuture<ByteString>> questions = new ArrayList<>();
  private final Log log = new Log();
  private final RaftNode raft =
      new StaticRaftNode(
          log,
          (peer, method, request, timeout) -> {
            CompletableFuture<ByteString> answer = new CompletableFuture<>();
            questions.add(answer);
            return answer;
          });
  private CompletableFuture<Void> confirmed = CompletableFuture.completedFuture(null);
  private final ReadBarrier catchUp = new ReadBarrier(() -> raft, scheduler, () -> confirmed);

  private static final class Log implements ReplicatedLog {
    private @Nullable PeerId leader = new PeerId("n2");
    private long applied = 5;

    @Override
    public CompletableFuture<LogPosition> propose(ByteString entry) {
      throw new AssertionError("nothing may be written");
    }

    @Override
    public void announceCommit() {
      // There is nobody to tell.
    }

    @Override
    public RaftStatus status() {
      return new RaftStatus(SELF, leader, 1, 6, applied, List.of());
    }
  }

  @Test
  void givenLeaderThatIsAhead_whenWaitedFor_thenDoneOnlyWhenAsMuchIsApplied() {
    CompletableFuture<Void> caughtUp = await();
    answer(0, 7);
    log.applied = 6;
    scheduler.runFor(A_WHILE);
    assertThat(caughtUp).isNotDone();

    log.applied = 7;
    scheduler.runFor(A_WHILE);

    assertThat(caughtUp).isCompleted();
  }

  @Test
  void givenQuestionUnderWay_whenManyMoreWait_thenTheyShareTheNextOneUpToABound() {
    CompletableFuture<Void> first = await();
    List<CompletableFuture<Void>> later =
        Stream.generate(this::await).limit(ReadBarrier.MAX_WAITING).toList();
    assertFailed(await(), RequestFailure.OVERLOADED);

    answer(0, 5);
    assertThat(first).isCompleted();
    assertThat(later).noneMatch(CompletableFuture::isDone);
    answer(1, 5);

    assertThat(later).allMatch(each -> each.isDone() && !each.isCompletedExceptionally());
    assertThat(questions).hasSize(2);
  }

  @Test
  void givenNoLeaderOrNoProgress_whenWaitedFor_thenItFailsAndTheNextRoundWorks() {
    CompletableFuture<Void> behind = await();
    answer(0, 9);
    scheduler.runFor(Duration.ofSeconds(3));
    assertFailed(behind, RequestFailure.NO_LEADER);

    CompletableFuture<Void> deposed = await();
    questions.get(1).complete(catchUp.onAsk().join());
    scheduler.runFor(A_WHILE);
    assertFailed(deposed, RequestFailure.NO_LEADER);

    log.leader = null;
    assertFailed(await(), RequestFailure.NO_LEADER);

    log.leader = SELF;
    log.applied = 6;
    assertThat(await()).isCompleted();
    assertThat(catchUp.onAsk().join()).isEqualTo(index(6));
  }

  @Test
  void givenCallerWhoFillsItsShare_whenAnotherWaits_thenOnlyTheFirstIsRefused() {
    Stream.generate(() -> catchUp.await("noisy"))
        .limit(ReadBarrier.MAX_WAITING)
        .forEach(each -> assertThat(each).isNotCancelled());

    assertFailed(catchUp.await("noisy"), RequestFailure.OVERLOADED);
    assertThat(catchUp.await("other")).isNotDone();
  }

  @Test
  void givenAStateThatNoVoterConfirms_whenCaughtUp_thenItFails() {
    confirmed = new CompletableFuture<>();
    CompletableFuture<Void> caughtUp = await();
    answer(0, 5);
    assertThat(caughtUp).isNotDone();

    confirmed.completeExceptionally(new RequestFailedException(RequestFailure.OUTCOME_UNKNOWN));
    scheduler.runFor(A_WHILE);

    assertFailed(caughtUp, RequestFailure.NO_LEADER);
  }

  private CompletableFuture<Void> await() {
    CompletableFuture<Void> caughtUp = catchUp.await();
    scheduler.runFor(A_WHILE);
    return caughtUp;
  }

  private void answer(int question, long index) {
    questions.get(question).complete(index(index));
    scheduler.runFor(A_WHILE);
  }

  private static ByteString index(long index) {
    return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(index).array());
  }

  private static void assertFailed(CompletableFuture<Void> caughtUp, RequestFailure failure) {
    assertThatThrownBy(() -> caughtUp.getNow(null))
        .cause()
        .isInstanceOfSatisfying(
            RequestFailedException.class, e -> assertThat(e.failure()).isEqualTo(failure));
  }
}
