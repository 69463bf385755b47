// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Finds the followers that have acknowledged none of their outstanding entries for too long.
 *
 * <p>The timeout doubles each time it expires without progress, so that an append that is only slow
 * gets through in the end.
 */
public final class StalledFollowers {
  private static final int MAX_DOUBLINGS = 4;

  private record Wait(long matchIndex, long sinceNanos, int doublings) {}

  private final Map<RaftPeerId, Wait> waits = new HashMap<>();
  private final long timeoutNanos;

  public StalledFollowers(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * Returns those whose timeout has expired, and starts their next one.
   *
   * @param behind the match index of each follower that has entries to acknowledge
   */
  public List<RaftPeerId> poll(Map<RaftPeerId, Long> behind, long nowNanos) {
    waits.keySet().retainAll(behind.keySet());
    List<RaftPeerId> stalled = new ArrayList<>();
    behind.forEach((follower, matchIndex) -> {
      Wait wait = waits.get(follower);
      if (wait == null || wait.matchIndex() != matchIndex) {
        waits.put(follower, new Wait(matchIndex, nowNanos, 0));
      } else if (nowNanos - wait.sinceNanos() > (timeoutNanos << wait.doublings())) {
        int doublings = Math.min(wait.doublings() + 1, MAX_DOUBLINGS);
        waits.put(follower, new Wait(matchIndex, nowNanos, doublings));
        stalled.add(follower);
      }
    });
    return stalled;
  }
}
