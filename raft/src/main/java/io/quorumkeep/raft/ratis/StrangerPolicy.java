// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.ElectionTimeouts;
import io.quorumkeep.raft.ratis.storage.MemberNames;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node may speak Raft here although this member's configuration does not name it.
 *
 * <p>It may have been added while this member was away, and the two may be the only majority. So a
 * stranger is heard once this member has had no leader for a while. A former member never is,
 * because removing a node is how its certificate is revoked. Those that left before this member
 * came, it learns from its leader. A voter is not a former member until this member knows that its
 * removal is committed, because another leader may have undone it.
 */
final class StrangerPolicy implements Runnable {
  static final String METHOD = "ListFormerMembers";

  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

  /** An ordinary election is over long before so many timeouts. */
  private static final int TIMEOUTS_UNTIL_STRANGERS = 3;

  private final MemberNames known;
  private final RaftMembership members;
  private final Supplier<@Nullable RaftConfiguration> applied;
  private final VoteGuard voteGuard;
  private final ElectionTimeouts timeouts;
  private volatile @Nullable Started started;
  private volatile long ledNanos;

  /** The index of the configuration for which the leader was last asked. */
  private volatile long askedFor = -1;

  StrangerPolicy(
      MemberNames known,
      RaftMembership members,
      Supplier<@Nullable RaftConfiguration> applied,
      VoteGuard voteGuard,
      ElectionTimeouts timeouts) {
    this.known = known;
    this.members = members;
    this.applied = applied;
    this.voteGuard = voteGuard;
    this.timeouts = timeouts;
  }

  void start(RaftServer.Division division, ConfigurationGuard configurations, PeerChannel channel) {
    ledNanos = System.nanoTime();
    started = new Started(division, configurations, channel);
  }

  /** A member with a new disk knows too little to judge a stranger's log. */
  boolean admits(PeerId node) {
    Started now = started;
    if (now == null) {
      return false;
    }
    RaftPeerId leader = now.division().getInfo().getLeaderId();
    if (leader != null) {
      return leader.toString().equals(node.value());
    }
    return !voteGuard.isNew()
        && (!known.contains(node.value()) || now.configurations().mayBeVoter(node))
        && System.nanoTime() - ledNanos > timeouts.max().toNanos() * TIMEOUTS_UNTIL_STRANGERS;
  }

  /** Answers {@link #METHOD}. */
  CompletableFuture<ByteString> onRequest() {
    List<String> present = members.all().stream().map(peer -> peer.id().value()).toList();
    return CompletableFuture.completedFuture(ByteString.copyFrom(known.encodeWithout(present)));
  }

  @Override
  public void run() {
    Started now = started;
    RaftConfiguration configuration = applied.get();
    if (now == null || configuration == null) {
      return;
    }
    List<String> names =
        Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
            .flatMap(role -> configuration.getAllPeers(role).stream())
            .map(peer -> peer.getId().toString())
            .toList();
    known.add(names);
    RaftPeerId self = now.division().getId();
    RaftPeerId leader = now.division().getInfo().getLeaderId();
    if (leader == null) {
      return;
    }
    ledNanos = System.nanoTime();
    if (askedFor != configuration.getLogEntryIndex()
        && names.contains(self.toString())
        && !leader.equals(self)) {
      askedFor = configuration.getLogEntryIndex();
      ask(now.channel(), new PeerId(leader.toString()));
    }
  }

  private void ask(PeerChannel channel, PeerId leader) {
    var unused =
        channel
            .call(leader, METHOD, ByteString.EMPTY, CALL_TIMEOUT)
            .whenComplete((former, failure) -> {
              if (failure == null) {
                known.merge(former.asReadOnlyByteBuffer());
              } else if (!(failure instanceof PeerCallException call && call.isUnknownMethod())) {
                askedFor = -1;
              }
            });
  }

  private record Started(
      RaftServer.Division division, ConfigurationGuard configurations, PeerChannel channel) {}
}
