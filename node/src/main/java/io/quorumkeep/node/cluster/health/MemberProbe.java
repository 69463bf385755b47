// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a member that is down from one that refuses this node's calls, because it missed the change
 * that added this node. Thread-safe.
 */
public final class MemberProbe {
  /** Asks whether the caller is a member. Open to all nodes of the cluster's CA. */
  public static final String METHOD = "KnowsCaller";

  private static final Logger LOG = LoggerFactory.getLogger(MemberProbe.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final ByteString YES = ByteString.copyFromUtf8("yes");

  private final TimeSource time;
  private final Map<PeerId, Long> deniedAtNanos = new ConcurrentHashMap<>();

  MemberProbe(TimeSource time) {
    this.time = time;
  }

  /** Answers {@link #METHOD}, with nothing if the caller is no member. */
  public static PeerChannel.OpenHandler handler(Supplier<RaftStatus> status) {
    return (caller, nothing) ->
        CompletableFuture.completedFuture(
            status.get().members().stream().anyMatch(member -> member.id().equals(caller))
                ? YES
                : ByteString.EMPTY);
  }

  void ask(PeerChannel channel, PeerId member) {
    var unused =
        channel
            .call(member, METHOD, ByteString.EMPTY, TIMEOUT)
            .whenComplete((answer, failure) -> {
              if (failure != null) {
                LOG.debug("{} did not respond to a probe", member, failure);
              } else if (answer.isEmpty()) {
                deniedAtNanos.put(member, time.nanos());
              } else {
                deniedAtNanos.remove(member);
              }
            });
  }

  /** Whether a member has responded lately that it does not know this node. */
  boolean isDeniedBy(PeerId member, Duration within) {
    Long at = deniedAtNanos.get(member);
    return at != null && time.nanos() - at < within.toNanos();
  }
}
