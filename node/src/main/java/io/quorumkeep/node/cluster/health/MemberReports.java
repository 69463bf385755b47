// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Whether the other members are ready to serve. Thread-safe.
 *
 * <p>A report is the body of the {@link ClockSkewMonitor}'s request, so it costs no message. Builds
 * before 0.4 send none, and ignore it.
 */
public final class MemberReports {
  static final Duration EXPIRY = Duration.ofSeconds(5);

  /**
   * Release 0.4 requires two durations after the first byte. Zero makes it batch by its own load.
   */
  private static final int BYTES = 1 + 2 * Long.BYTES;

  private final BooleanSupplier isReady;
  private final TimeSource time;
  private final Map<PeerId, Long> readyAtNanos = new ConcurrentHashMap<>();

  public MemberReports(BooleanSupplier isReady, TimeSource time) {
    this.isReady = isReady;
    this.time = time;
  }

  /** Returns a channel for the {@link ClockSkewMonitor} that sends this node's report. */
  public PeerChannel piggybackOn(PeerChannel plain) {
    return (peer, method, empty, timeout) -> plain.call(peer, method, report(), timeout);
  }

  /** Takes the body of a member's request. A later build may append fields to it. */
  public void receive(PeerId member, ByteString body) {
    if (body.size() >= BYTES && body.byteAt(0) != 0) {
      readyAtNanos.put(member, time.nanos());
    } else {
      readyAtNanos.remove(member);
    }
  }

  /**
   * Why callers should choose another node; empty if they should not. It still serves whoever calls
   * it.
   */
  public String whyOffloaded(boolean isLeader, Offload callers) {
    long now = time.nanos();
    readyAtNanos.values().removeIf(at -> now - at >= EXPIRY.toNanos());
    int others = readyAtNanos.size();
    return isLeader && others >= callers.minReadyOthers()
        ? "this node is the leader, and " + others + " other members are ready"
        : "";
  }

  private ByteString report() {
    byte[] body = new byte[BYTES];
    body[0] = (byte) (isReady.getAsBoolean() ? 1 : 0);
    return ByteString.copyFrom(body);
  }
}
