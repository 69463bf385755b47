// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorumkeep.peer.v1.MemberProgress;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the next leader by uptime. A node that has just started is slow until the JIT has
 * compiled its code, and every request passes through the leader.
 *
 * @param voters what each of the other voters responded, by name
 */
record LeaderSuccession(SortedMap<String, MemberProgress> voters) {
  /** A leader that started less than this long ago gives way to a warm voter. */
  static final Duration COLD = Duration.ofMinutes(1);

  static final Duration WARM = Duration.ofMinutes(2);

  private static final Logger LOG = LoggerFactory.getLogger(LeaderSuccession.class);
  private static final Duration CALL_TIMEOUT = Duration.ofMillis(500);

  /** Voters with this share of the longest uptime count as equally warm. */
  private static final double AS_WARM = 0.9;

  /** Asks the other voters. Never fails: a voter that does not respond in time is left out. */
  static CompletableFuture<LeaderSuccession> ask(PeerChannel channel, RaftStatus status) {
    SortedMap<String, MemberProgress> voters = new ConcurrentSkipListMap<>();
    return CompletableFuture.allOf(
            status.members().stream()
                .filter(member -> member.voter() && !member.id().equals(status.self()))
                .map(Peer::id)
                .map(voter -> ask(channel, voter, voters))
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> new LeaderSuccession(voters));
  }

  private static CompletableFuture<Void> ask(
      PeerChannel channel, PeerId voter, Map<String, MemberProgress> voters) {
    return channel
        .call(voter, ReplicationProgress.METHOD, ByteString.EMPTY, CALL_TIMEOUT)
        .thenAccept(response -> voters.put(voter.value(), parse(response)))
        .exceptionally(failure -> {
          LOG.debug("{} did not report its uptime", voter, failure);
          return null;
        });
  }

  private static MemberProgress parse(ByteString response) {
    try {
      return MemberProgress.parseFrom(response);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("a voter's progress is malformed", e);
    }
  }

  /**
   * The warmest eligible voter that is ready. Among equals it is the first by name, which a
   * StatefulSet restarts last.
   */
  Optional<String> warmest(Predicate<String> eligible) {
    List<Map.Entry<String, MemberProgress>> ready =
        voters.entrySet().stream()
            .filter(voter -> eligible.test(voter.getKey()) && isReady(voter.getValue()))
            .toList();
    long longest = ready.stream().mapToLong(voter -> warmth(voter.getValue())).max().orElse(0);
    return ready.stream()
        .filter(voter -> warmth(voter.getValue()) >= AS_WARM * longest)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /**
   * The voter that a cold leader should give way to. There is none if the previous leader still
   * responds, because then it has probably chosen this one, or an administrator has.
   */
  Optional<String> afterFailover(@Nullable PeerId previousLeader, Predicate<String> eligible) {
    return previousLeader != null && voters.containsKey(previousLeader.value())
        ? Optional.empty()
        : warmest(eligible.and(this::isKnownToBeWarm));
  }

  private boolean isKnownToBeWarm(String voter) {
    return voters.getOrDefault(voter, MemberProgress.getDefaultInstance()).getUptimeMs()
        >= WARM.toMillis();
  }

  private static boolean isReady(MemberProgress voter) {
    return voter.hasUptimeMs() ? voter.getServing() : !voter.getSealed();
  }

  /** During an upgrade, the nodes of an older build are those that have not been restarted. */
  private static long warmth(MemberProgress voter) {
    return voter.hasUptimeMs() ? Math.min(voter.getUptimeMs(), WARM.toMillis()) : WARM.toMillis();
  }
}
