// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.LogPosition;
import java.io.IOException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Restarts a follower's election timer if Ratis has left it suspended.
 *
 * <p>Ratis 3.3.0 suspends the timer while it handles a message, and forgets to resume it after some
 * failures, such as a snapshot chunk that is out of order. The follower then never notices that its
 * leader is gone.
 */
final class StuckTimerWorkaround {
  private final ElectionState state;

  /**
   * Where the log ended at the last poll, if the timer was suspended then although no write was
   * pending.
   */
  private @Nullable LogPosition suspendedAt;

  StuckTimerWorkaround(ElectionState state) {
    this.state = state;
  }

  /** Acts when two polls in a row agree, because each heartbeat suspends the timer for a moment. */
  void poll() throws IOException {
    RaftServer.Division division = state.division();
    synchronized (division) {
      LogPosition last = ElectionState.lastEntry(division);
      if (division.getInfo().getRoleInfoProto().getFollowerInfo().getOutstandingOp() == 0
          || division.getRaftLog().getFlushIndex() < last.index()
          || state.writes().isOverwritePending()) {
        suspendedAt = null;
      } else if (last.equals(suspendedAt) && division.getInfo().isAlive()) {
        state.restartTimeout();
        suspendedAt = null;
      } else {
        suspendedAt = last;
      }
    }
  }
}
