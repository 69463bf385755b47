// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What a replica has to do with who belongs to the cluster, itself and others. */
public final class Roster {
  private final PeerId self;
  private final MemberCoordinator coordinator;
  private final Arrival arrival;
  private volatile @Nullable RaftNode raft;

  public Roster(MemberCoordinator.Parts leading, Arrival.Parts arriving) {
    this.self = arriving.self();
    this.coordinator = new MemberCoordinator(leading);
    this.arrival = new Arrival(arriving);
  }

  /** The methods by which the others ask for something about members. */
  public Map<String, PeerChannel.Handler> handlers() {
    PeerChannel.OpenHandler enter = arrival::onEnter;
    return Map.of(
        Arrival.METHOD,
        enter,
        MemberProgress.METHOD,
        (caller, nothing) -> CompletableFuture.completedFuture(coordinator.onProgress()),
        MemberCoordinator.TRANSFER_METHOD,
        (caller, to) ->
            coordinator.transferLeadership(to.toStringUtf8()).thenApply(done -> ByteString.EMPTY));
  }

  /** From now on the log says who belongs to the cluster. */
  public void start(RaftNode node) {
    raft = node;
    coordinator.start(node);
    arrival.start(node);
  }

  /** Who belongs to the cluster now, as far as this node knows. */
  public List<PeerId> members() {
    RaftNode known = raft;
    return known == null
        ? List.of()
        : known.log().status().members().stream().map(Peer::id).toList();
  }

  public List<PeerId> others() {
    return members().stream().filter(member -> !member.equals(self)).toList();
  }

  public List<String> names() {
    return members().stream().map(PeerId::value).toList();
  }

  public MemberChanges changes() {
    return coordinator;
  }

  /** Why this node is not in the cluster; empty if it is. */
  public String problem() {
    return arrival.problem();
  }

  public void stop() {
    arrival.stop();
    coordinator.stop();
  }
}
