// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.runtime.time.TimeSource;
import java.time.Duration;

/**
 * The interval at which the leader paces its entries; usually zero. A follower gets only one batch
 * into each entry, so it must make its batches larger while entries are rare. Each value is written
 * by one thread, and read by any.
 */
public final class EntryInterval {
  /** Only a leader that is short of CPU itself, and has many followers, gets this far. */
  static final Duration MAX = Duration.ofMillis(200);

  private final RecentEstimate own;
  private final RecentEstimate reported;

  EntryInterval(TimeSource time) {
    this.own = new RecentEstimate(time);
    this.reported = new RecentEstimate(time);
  }

  /** Zero unless this node leads, and has recently paced an entry. */
  public Duration ofThisNode() {
    return Duration.ofNanos(own.nanos());
  }

  void setOfThisNode(Duration interval) {
    own.set(interval.toNanos());
  }

  /** Takes what the leader reports. */
  public void setOfLeader(Duration interval) {
    reported.set(Math.max(0, Math.min(MAX.toNanos(), interval.toNanos())));
  }

  long nanosOfLeader() {
    return reported.nanos();
  }
}
