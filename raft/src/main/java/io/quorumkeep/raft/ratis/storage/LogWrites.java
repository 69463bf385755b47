// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;

/**
 * Tells when the changes to a member's log are on disk.
 *
 * <p>Ratis 3.3.0 tracks that by index alone. After a truncation, it therefore takes new entries for
 * durable because the overwritten ones were. This class queues a barrier for the thread that writes
 * the log instead. The barrier is a purge of no files, and the thread fsyncs its entries before any
 * such task.
 */
public final class LogWrites {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final MethodHandle QUEUE_BARRIER = findBarrier();

  private final RaftServer.Division division;
  private volatile CompletableFuture<?> overwrite = CompletableFuture.completedFuture(null);

  /** The highest index that the log had before an overwrite. The lock of the log guards it. */
  private long highestOverwritten = RaftLog.INVALID_LOG_INDEX;

  public LogWrites(RaftServer.Division division) {
    this.division = division;
  }

  /** Waits until the disk has what the log has now. Returns false if that takes too long. */
  public boolean awaitDurable() {
    return barrier()
        .thenApply(done -> true)
        .completeOnTimeout(false, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /** Runs a change that may truncate the log. Call it under the lock of the log. */
  public void overwrite(Runnable change) {
    highestOverwritten = Math.max(highestOverwritten, division.getRaftLog().getNextIndex() - 1);
    change.run();
    overwrite = barrier();
  }

  /**
   * Runs an append at the end of the log. Call it under the lock of the log.
   *
   * <p>Ratis forgets the old end of a truncated log only with its next fsync. A snapshot truncates
   * the log without one, so an append that reuses an index needs a barrier of its own.
   */
  public void append(long firstIndex, Runnable append) {
    append.run();
    if (firstIndex <= highestOverwritten) {
      var unused = barrier();
    }
  }

  /** While this holds, Ratis's flush index may refer to entries that the log no longer has. */
  public boolean isOverwritePending() {
    return !overwrite.isDone();
  }

  private CompletableFuture<?> barrier() {
    try {
      return (CompletableFuture<?>) QUEUE_BARRIER.invoke(division.getRaftLog());
    } catch (Throwable e) {
      throw new IllegalStateException("cannot queue a task for the log", e);
    }
  }

  /** Finds {@code log.fileLogWorker.purge(noFiles).getFuture()}. */
  private static MethodHandle findBarrier() {
    try {
      Class<?> log = SegmentedRaftLog.class;
      Class<?> worker = Class.forName(log.getName() + "Worker");
      Class<?> task = Class.forName(log.getName() + "$Task");
      Class<?> files = Class.forName(log.getName() + "Cache$TruncationSegments");
      Class<?> file = Class.forName(log.getName() + "Cache$SegmentFileInfo");
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(log, MethodHandles.lookup());
      Object noFiles =
          lookup
              .findConstructor(
                  files, MethodType.methodType(void.class, String.class, file, List.class))
              .invokeWithArguments("barrier", null, List.of());
      MethodHandle purge = lookup.findVirtual(worker, "purge", MethodType.methodType(task, files));
      return MethodHandles.filterReturnValue(
          MethodHandles.filterReturnValue(
              lookup.findGetter(log, "fileLogWorker", worker),
              MethodHandles.insertArguments(purge, 1, noFiles)),
          lookup.findVirtual(task, "getFuture", MethodType.methodType(CompletableFuture.class)));
    } catch (Throwable e) {
      throw new IllegalStateException("this version of Ratis writes its log differently", e);
    }
  }
}
