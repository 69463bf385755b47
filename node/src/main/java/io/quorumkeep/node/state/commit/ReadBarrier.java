// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.RaftStatus;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until this node has applied all that was committed before, and its state is confirmed. It
 * writes nothing to the log. So it may be done for callers whom nobody knows.
 *
 * <p>All who wait share one question to the leader, and there is a pause between two questions.
 */
public final class ReadBarrier {
  /** The name under which {@link #onAsk} is offered to other nodes. */
  public static final String METHOD = "ReadCommitIndex";

  static final int MAX_WAITING = 1_024;

  private static final Logger LOG = LoggerFactory.getLogger(ReadBarrier.class);
  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final Duration LONGEST_CALL = Duration.ofSeconds(1);
  private static final int MAX_LOOKS = 200;

  private final Supplier<RaftNode> raft;
  private final Scheduler scheduler;
  private final Supplier<CompletableFuture<Void>> confirmed;
  private final PayloadBudget places = new PayloadBudget(MAX_WAITING, Long.MAX_VALUE);

  // Guarded by this.
  private CompletableFuture<Void> next = new CompletableFuture<>();
  private int waiting;
  private boolean isBusy;

  /**
   * Makes it. The log is asked for only when somebody waits.
   *
   * @param confirmed completes when another voter has the state that this node has now
   */
  public ReadBarrier(
      Supplier<RaftNode> raft, Scheduler scheduler, Supplier<CompletableFuture<Void>> confirmed) {
    this.confirmed = confirmed;
    this.raft = raft;
    this.scheduler = scheduler;
  }

  /** As {@link #await()}. One caller gets half of the places that the others leave. */
  public CompletableFuture<Void> await(String caller) {
    return places.during(caller, this::await);
  }

  /** The future fails with {@link RequestFailedException} if no leader answers. */
  synchronized CompletableFuture<Void> await() {
    if (waiting >= MAX_WAITING) {
      return CompletableFuture.failedFuture(new RequestFailedException(RequestFailure.OVERLOADED));
    }
    CompletableFuture<Void> round = next;
    waiting++;
    if (!isBusy) {
      isBusy = true;
      scheduler.execute(this::begin);
    }
    return round.copy();
  }

  /** Answers {@link #METHOD} with the commit index, or with nothing if this node does not lead. */
  public CompletableFuture<ByteString> onAsk() {
    RaftStatus status = raft.get().log().status();
    if (!status.isLeader()) {
      return CompletableFuture.completedFuture(ByteString.EMPTY);
    }
    raft.get().log().announceCommit();
    return CompletableFuture.completedFuture(
        ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(status.commitIndex()).flip()));
  }

  /** Who comes from now on waits for the next round: the response to this one may be too old. */
  private synchronized @Nullable CompletableFuture<Void> takeRound() {
    CompletableFuture<Void> round = next;
    isBusy = waiting > 0;
    next = new CompletableFuture<>();
    waiting = 0;
    return isBusy ? round : null;
  }

  private void begin() {
    CompletableFuture<Void> round = takeRound();
    if (round == null) {
      return;
    }
    var unused =
        CompletableFuture.completedFuture(raft)
            .thenCompose(known -> ask(known.get().log().status()))
            .whenCompleteAsync(
                (index, failure) -> {
                  if (failure == null) {
                    poll(round, index, MAX_LOOKS);
                  } else {
                    LOG.debug("cannot get the commit index from a leader", failure);
                    end(round, RequestFailure.NO_LEADER);
                  }
                },
                scheduler);
  }

  private CompletableFuture<Long> ask(RaftStatus status) {
    PeerId leader = status.leader();
    if (leader == null) {
      return CompletableFuture.failedFuture(new RequestFailedException(RequestFailure.NO_LEADER));
    }
    return status.isLeader()
        ? CompletableFuture.completedFuture(status.commitIndex())
        : raft.get()
            .channel()
            .callOverStream(leader, METHOD, ByteString.EMPTY, LONGEST_CALL)
            .thenApply(ReadBarrier::index);
  }

  private static long index(ByteString answer) {
    if (answer.size() != Long.BYTES) {
      throw new RequestFailedException(RequestFailure.NO_LEADER);
    }
    return answer.asReadOnlyByteBuffer().getLong();
  }

  private void poll(CompletableFuture<Void> round, long index, int polls) {
    if (raft.get().log().status().appliedIndex() >= index) {
      var unused =
          confirmed
              .get()
              .whenCompleteAsync(
                  (same, failure) -> end(round, failure == null ? null : RequestFailure.NO_LEADER),
                  scheduler);
    } else if (polls == 0) {
      end(round, RequestFailure.NO_LEADER);
    } else {
      scheduler.after(PAUSE, () -> poll(round, index, polls - 1));
    }
  }

  private void end(CompletableFuture<Void> round, @Nullable RequestFailure failure) {
    scheduler.after(PAUSE, this::begin);
    if (failure == null) {
      round.complete(null);
    } else {
      round.completeExceptionally(new RequestFailedException(failure));
    }
  }
}
