// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.RetainedHistory;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore.Checkpoint;
import io.quorumkeep.raft.snapshot.SnapshotManifest.FileDigest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the snapshots of this node, and drops the log that they replace and older snapshots.
 *
 * <p>All of that reads and removes much, so it has a separate thread: nobody waits for it. A
 * failure halts the node, which could not drop its log any more.
 */
public final class Snapshotter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Snapshotter.class);

  private static final long LONGEST_STEP_SECONDS = 60;

  private final ReplicatedStateMachine stateMachine;
  private final SnapshotStore snapshotStore;
  private final Supplier<RaftLog> log;
  private final LongSupplier replayed;
  private final BiConsumer<String, Throwable> halt;
  private final ScheduledExecutorService thread;

  private final AtomicBoolean underWay = new AtomicBoolean();
  private volatile boolean closed;

  /**
   * Does nothing yet.
   *
   * @param replayed the last entry that Ratis has passed to the state machine
   * @param halt is told what was being done when it failed
   */
  public Snapshotter(
      ReplicatedStateMachine stateMachine,
      SnapshotStore snapshotStore,
      Supplier<RaftLog> log,
      LongSupplier replayed,
      BiConsumer<String, Throwable> halt) {
    this.stateMachine = stateMachine;
    this.snapshotStore = snapshotStore;
    this.log = log;
    this.replayed = replayed;
    this.halt = halt;
    this.thread =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("raft-snapshots"));
  }

  /** Begins to look at what the leader sends. */
  public void start() {
    ScheduledFuture<?> unusedArrivals =
        thread.scheduleWithFixedDelay(this::lookAtArrivals, 1, 1, TimeUnit.SECONDS);
  }

  /** Reads the newest snapshot on the caller's thread, and replaces it if it is damaged. */
  public void scrub(LongConsumer pace) {
    SnapshotScrubber.Damage damage = new SnapshotScrubber(snapshotStore).run(pace);
    if (damage != null) {
      CompletableFuture.runAsync(() -> repair(damage), thread).join();
    }
  }

  /** A new snapshot repairs the damage, unless the store shares the file through a hard link. */
  private void repair(SnapshotScrubber.Damage damage) {
    if (!snapshotStore.markDamaged(damage.snapshot())) {
      return;
    }
    LOG.error("the snapshot {} is damaged; taking a new one", damage.snapshot().directory().path());
    // A repair is not confirmed: the only voter that could do so may need the snapshot first.
    if (takeNow(position -> {}) == RaftLog.INVALID_LOG_INDEX) {
      return;
    }
    Checkpoint next = snapshotStore.latest();
    FileDigest file = damage.file();
    if (next != null
        && file != null
        && next.manifest().files().contains(file)
        && !next.directory().isSound(file, this::pace)
        && snapshotStore.markDamaged(next)) {
      halt.accept(
          "scrubbing the newest snapshot",
          ReplicaFaultException.damaged(
              next.directory().path().resolve(file.name())
                  + " was damaged on disk, and the store needs it"));
    }
  }

  private void lookAtArrivals() {
    try {
      snapshotStore.lookAtArrivals(stateMachine, this::pace);
    } catch (IOException | RuntimeException e) {
      // All of it is read again when the last file has arrived.
      warn("cannot read the leader's snapshot during the transfer", e);
    }
  }

  private void warn(String what, Exception e) {
    if (!closed) {
      LOG.warn(what, e);
    }
  }

  /** Begins a snapshot, unless one is in progress. */
  public void begin() {
    if (stateMachine.mayCheckpoint() && underWay.compareAndSet(false, true)) {
      CompletableFuture<Long> unused = take().whenComplete((index, failure) -> underWay.set(false));
    }
  }

  /** Takes a snapshot of the state as it is now or a little later, and returns its index. */
  public CompletableFuture<Long> take() {
    if (!stateMachine.mayCheckpoint()) {
      return CompletableFuture.failedFuture(
          new IllegalStateException("no other voter has confirmed this node's state"));
    }
    try {
      return CompletableFuture.supplyAsync(() -> takeNow(this::awaitConfirmation), thread);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void awaitConfirmation(LogPosition position) {
    try {
      stateMachine.confirmCheckpoint(position).join();
    } catch (CompletionException e) {
      LOG.debug("discarding the snapshot at {}", position, e);
      throw new CancellationException("no other voter has confirmed the state at " + position);
    }
  }

  private long takeNow(Consumer<LogPosition> approval) {
    try {
      pace();
      Checkpoint newest = snapshotStore.take(stateMachine, this::pace, approval);
      if (newest == null) {
        return RaftLog.INVALID_LOG_INDEX;
      }
      snapshotStore.removeOld();
      long old = snapshotStore.endOfOldLog();
      if (old >= 0) {
        purge(old);
      }
      return newest.index();
    } catch (CancellationException e) {
      throw e;
    } catch (IOException | RuntimeException | Error e) {
      halt.accept("taking a snapshot", e);
      throw new IllegalStateException("halted while taking a snapshot", e);
    }
  }

  /** Takes a snapshot of the state as it is now, and leaves nothing older that can be removed. */
  public CompletableFuture<RetainedHistory> dropHistory() {
    return take()
        .thenApplyAsync(
            index -> {
              try {
                long newest = snapshotStore.keepNewest(this::pace);
                purge(newest);
                return new RetainedHistory(newest, Math.max(0, log.get().getStartIndex()));
              } catch (IOException e) {
                throw new UncheckedIOException("cannot remove older snapshots", e);
              }
            },
            thread);
  }

  /**
   * After a restart, the state and so a snapshot can be ahead of the entries that Ratis has
   * replayed. It would wait forever for one that was purged.
   */
  private void purge(long index) {
    log.get().purge(Math.min(index, replayed.getAsLong())).join();
  }

  private void pace() {
    if (closed) {
      throw new CancellationException("this node is stopping");
    }
  }

  /** Ends what is in progress, and waits until it has. */
  @Override
  public void close() {
    closed = true;
    thread.shutdown();
    try {
      if (!thread.awaitTermination(LONGEST_STEP_SECONDS, TimeUnit.SECONDS)) {
        throw new IllegalStateException("a snapshot did not finish");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
