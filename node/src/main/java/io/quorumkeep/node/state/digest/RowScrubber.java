// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.digest;

import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.digest.RowDigestTracker.Baseline;
import io.quorumkeep.node.state.digest.RowDigestTracker.PinnedView;
import io.quorumkeep.raft.HaltPolicy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the live store against its row digest in the background, so that a changed row is found
 * even if no request reads it. Each pass reads one view of the store, at about 2.5 MiB/s at most.
 */
public final class RowScrubber {
  private static final Logger LOG = LoggerFactory.getLogger(RowScrubber.class);
  private static final Duration BETWEEN_CHUNKS = Duration.ofMillis(100);
  private static final Duration BETWEEN_PASSES = Duration.ofSeconds(10);

  private final RowDigestTracker tracker;
  private final Scheduler thread;
  private final TimeSource time;
  private final HaltPolicy halt;
  private volatile long lastPassNanos;

  // Confined to the thread.
  private @Nullable Pass pass;

  private record Pass(PinnedView view, RowDigestScan scan) {}

  public RowScrubber(RowDigestTracker tracker, Scheduler thread, TimeSource time, HaltPolicy halt) {
    this.tracker = tracker;
    this.thread = thread;
    this.time = time;
    this.halt = halt;
  }

  /** To be called after the store was loaded, which counts as the first pass. */
  public void start() {
    Baseline baseline = tracker.baseline();
    if (baseline != null) {
      LOG.info(
          "row digest: scanned {} rows ({} MiB) in {} ms",
          baseline.rows(),
          baseline.bytes() >> 20,
          baseline.elapsed().toMillis());
    }
    lastPassNanos = time.nanos();
    thread.after(BETWEEN_PASSES, this::step);
  }

  /** Also cancels the check of a snapshot. */
  public void stop() {
    tracker.stop();
    thread.execute(this::endPass);
  }

  /** Time since the last successful pass ended. From any thread. */
  public Duration age() {
    return Duration.ofNanos(time.nanos() - lastPassNanos);
  }

  private void step() {
    if (tracker.isStopped()) {
      return;
    }
    try {
      advance();
    } catch (RuntimeException e) {
      boolean storeReplaced = pass != null && !pass.view().baseline().equals(tracker.baseline());
      endPass();
      if (!storeReplaced) {
        halt.halt("checking the rows of the store", e);
        return;
      }
    }
    thread.after(pass == null ? BETWEEN_PASSES : BETWEEN_CHUNKS, this::step);
  }

  private void advance() {
    if (pass == null) {
      PinnedView view = tracker.pin();
      if (view == null) {
        return;
      }
      pass = new Pass(view, new RowDigestScan(view.rows()));
    }
    if (!pass.scan().step()) {
      RowDigest found = pass.scan().finish();
      if (!found.fingerprint().equals(pass.view().expected())) {
        throw RowDigest.mismatch(RowDigestTracker.STORE);
      }
      found.requireStoredIn(pass.view().rows(), RowDigestTracker.STORE);
      lastPassNanos = time.nanos();
      endPass();
    }
  }

  private void endPass() {
    if (pass != null) {
      pass.view().rows().close();
      pass = null;
    }
  }
}
