// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long callers wait for a leader. A node holds their requests during an election. If it
 * has no leader for longer, it is probably cut off, and they should go to another node.
 * Thread-safe.
 */
public final class LeaderWait implements AdmissionControl {
  private final Duration limit;
  private final TimeSource time;
  private volatile BooleanSupplier hasLeader = () -> true;
  private volatile boolean isWaiting;
  private long sinceNanos;

  LeaderWait(Duration limit, TimeSource time) {
    this.limit = limit;
    this.time = time;
  }

  void start(ReplicatedLog log) {
    hasLeader = () -> log.status().leader() != null;
  }

  /** Whether the election should have ended. The wait begins when this first finds no leader. */
  public synchronized boolean isOverdue() {
    if (!isWaiting) {
      sinceNanos = time.nanos();
    }
    isWaiting = !hasLeader.getAsBoolean();
    return isWaiting && time.nanos() - sinceNanos >= limit.toNanos();
  }

  @Override
  public @Nullable RequestFailure check() {
    return isWaiting && isOverdue() ? RequestFailure.NO_LEADER : null;
  }
}
