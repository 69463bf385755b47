// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.ReplicaFaultException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all files of a node again and again, so that damage is found where nobody reads, and while
 * other members still have sound copies.
 */
public final class DiskScrubber implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskScrubber.class);
  private static final long BYTES_PER_SECOND = 8 << 20;
  private static final Duration BETWEEN_PASSES = Duration.ofSeconds(5);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final List<Target> targets;
  private final HaltPolicy halt;
  private final Thread thread = DaemonThreads.create("disk-scrubber", this::run);
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile long lastPassNanos = System.nanoTime();

  /** A set of files. */
  @FunctionalInterface
  public interface Target {
    /** Reads each file once, and passes its size to {@code pace}. */
    void scrub(LongConsumer pace);
  }

  private DiskScrubber(List<Target> targets, HaltPolicy halt) {
    this.targets = List.copyOf(targets);
    this.halt = halt;
  }

  public static DiskScrubber start(List<Target> targets, HaltPolicy halt) {
    DiskScrubber scrubber = new DiskScrubber(targets, halt);
    scrubber.thread.start();
    return scrubber;
  }

  /** The time since the last full pass ended, or since the start. */
  public Duration age() {
    return Duration.ofNanos(System.nanoTime() - lastPassNanos);
  }

  private void run() {
    while (pause(BETWEEN_PASSES)) {
      boolean complete = true;
      for (Target target : targets) {
        complete &= !isClosed() && scrub(target);
      }
      if (complete) {
        lastPassNanos = System.nanoTime();
      }
    }
  }

  /** An I/O error proves no damage. It fails the pass, so the age keeps growing. */
  private boolean scrub(Target target) {
    try {
      target.scrub(this::pace);
      return true;
    } catch (RuntimeException e) {
      if (isClosed()) {
        return false;
      }
      ReplicaFaultException fault = ReplicaFaultException.find(e);
      if (fault == null) {
        LOG.warn("cannot scrub the disk; retrying", e);
      } else {
        closed.countDown();
        halt.halt("scrubbing the disk", fault);
      }
      return false;
    }
  }

  private void pace(long bytes) {
    if (!pause(Duration.ofSeconds(bytes).dividedBy(BYTES_PER_SECOND))) {
      throw new CancellationException("this node is stopping");
    }
  }

  /** Returns whether to go on. */
  private boolean pause(Duration duration) {
    try {
      return !closed.await(duration.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  /** Waits for the current file. An interrupt would close file channels that the log uses. */
  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join(CLOSE_TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
