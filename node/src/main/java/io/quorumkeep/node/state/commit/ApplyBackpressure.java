// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.RaftStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a node that applies the log too slowly ask the others to hold back their backlogs. Raft does
 * not wait for a follower's apply, so a flood would otherwise leave it further and further behind,
 * and its own callers would time out.
 */
final class ApplyBackpressure {
  /** The name of the request on the peer plane. */
  static final String METHOD = "SlowDown";

  /** Committed entries that a healthy node may have left to apply. */
  static final int TOLERATED_LAG = 2;

  /** A node that is further behind is catching up after an outage, and serves nobody. */
  static final int MAX_LAG = 256;

  /** How long a request holds. It is repeated while the node lags. */
  static final Duration HOLD = Duration.ofMillis(150);

  /**
   * How long a node must be behind before it asks, and then between its requests. Entries may just
   * arrive in bursts.
   */
  static final Duration PATIENCE = Duration.ofMillis(50);

  private static final Logger LOG = LoggerFactory.getLogger(ApplyBackpressure.class);

  private final TimeSource time;
  private volatile long activeUntilNanos;

  // Of the apply thread only.
  private boolean isBehind;
  private long nextRequestNanos;

  ApplyBackpressure(TimeSource time) {
    this.time = time;
    this.activeUntilNanos = time.nanos();
  }

  boolean isActive() {
    return time.nanos() - activeUntilNanos < 0;
  }

  /** Answers {@link #METHOD}. */
  CompletableFuture<ByteString> onRequest() {
    activeUntilNanos = time.nanos() + HOLD.toNanos();
    return CompletableFuture.completedFuture(ByteString.EMPTY);
  }

  /** Whether to {@link #request} now, after the entry at {@code index} was applied. */
  boolean isDue(long index, RaftStatus status) {
    long lag = status.commitIndex() - index;
    long now = time.nanos();
    boolean isDue =
        isBehind && lag > TOLERATED_LAG && lag <= MAX_LAG && now - nextRequestNanos >= 0;
    if (isDue || !isBehind) {
      nextRequestNanos = now + PATIENCE.toNanos();
    }
    isBehind = lag > 0;
    return isDue;
  }

  /** A node that misses it, such as one of an older build, only goes on at full speed. */
  static void request(PeerChannel channel, RaftStatus status) {
    for (Peer member : status.members()) {
      if (!member.id().equals(status.self())) {
        var unused =
            channel
                .call(member.id(), METHOD, ByteString.EMPTY, HOLD)
                .exceptionally(failure -> {
                  LOG.debug("{} was not asked to slow down", member.id(), failure);
                  return ByteString.EMPTY;
                });
      }
    }
  }
}
