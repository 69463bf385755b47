// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.lease;

import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.commit.InternalCommands;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Proves that this node is up to date before it confirms leases, with a barrier in the log. A node
 * that is cut off passes none, even if it believes it leads. Callers share barriers, and nothing is
 * written while nobody waits.
 */
public final class LeaseBarrier {
  private static final Duration BARRIER_INTERVAL = Duration.ofMillis(100);

  /** A client must hear of a failure in time to drop its keys within a second. */
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  private final InternalCommands commands;
  private final Scheduler timer;

  // Guarded by this.
  private @Nullable CompletableFuture<Void> nextBarrier;
  private boolean isRunning;

  public LeaseBarrier(InternalCommands commands, Scheduler timer) {
    this.commands = commands;
    this.timer = timer;
  }

  /**
   * Completes when this node has applied a barrier that entered the log after this call.
   *
   * @param onTimeout runs when the caller must have responded, whether or not it has
   */
  public CompletableFuture<Void> await(Runnable onTimeout) {
    timer.after(TIMEOUT, onTimeout);
    return barrier();
  }

  private synchronized CompletableFuture<Void> barrier() {
    CompletableFuture<Void> barrier = nextBarrier == null ? new CompletableFuture<>() : nextBarrier;
    nextBarrier = barrier;
    if (!isRunning) {
      isRunning = true;
      timer.execute(this::submitBarrier);
    }
    return barrier;
  }

  private synchronized @Nullable CompletableFuture<Void> takeBarrier() {
    CompletableFuture<Void> barrier = nextBarrier;
    nextBarrier = null;
    isRunning = barrier != null;
    return barrier;
  }

  private void submitBarrier() {
    CompletableFuture<Void> barrier = takeBarrier();
    if (barrier == null) {
      return;
    }
    timer.after(BARRIER_INTERVAL, this::submitBarrier);
    var unused =
        commands
            .submit(InternalCommands.BARRIER, TIMEOUT)
            .whenComplete((outcome, failure) -> {
              if (failure == null) {
                barrier.complete(null);
              } else {
                barrier.completeExceptionally(failure);
              }
            });
  }
}
