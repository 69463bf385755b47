// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.election.Voters;
import io.quorumkeep.raft.ratis.storage.Configurations;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Who belongs to the cluster: what the log says, and before there is a log, what the settings say.
 * Cheap to ask: computed again only when Ratis has a new configuration.
 */
public final class RaftMembership {
  private volatile View view;
  private volatile View strangers = View.of(null, List.of());
  private volatile View reported = View.of(null, List.of());
  private final Map<String, Move> moves = new ConcurrentHashMap<>();
  private volatile RaftServer.@Nullable Division division;

  public RaftMembership(List<Peer> initialPeers) {
    this.view = View.of(null, initialPeers);
  }

  /** From now on the log says who belongs. */
  public void follow(RaftServer.Division newDivision) {
    division = newDivision;
  }

  /** In the order of their names. */
  public List<Peer> all() {
    return view().peers();
  }

  /** The voters that a joint configuration adds. Call it after {@link #all}, to miss none. */
  public List<PeerId> promoting() {
    return votersMissingFrom(Voters::previous);
  }

  /** The voters that a joint configuration removes, or makes listeners. */
  public List<PeerId> demoting() {
    return votersMissingFrom(Voters::current);
  }

  private List<PeerId> votersMissingFrom(Function<Voters, Set<PeerId>> half) {
    RaftConfiguration source = view().source();
    if (source == null || source.getPreviousPeers().isEmpty()) {
      return List.of();
    }
    Voters voters = Configurations.voters(source);
    return voters.all().filter(voter -> !half.apply(voters).contains(voter)).toList();
  }

  /** Members, where they are now, and introduced nodes. */
  public Collection<Peer> known() {
    Map<String, Peer> known = new TreeMap<>(strangers.byId());
    view().peers().forEach(member -> known.put(member.id().value(), present(member)));
    return known.values();
  }

  /** A member says that it has another address than the log has. */
  public void moved(PeerId id, String peerAddress) {
    Peer member = view().byId().get(id.value());
    if (member != null) {
      moves.put(id.value(), new Move(member.peerAddress(), peerAddress));
    }
  }

  /** What a member said of itself counts until the log has another address than it had then. */
  private Peer present(Peer member) {
    Move move = moves.get(member.id().value());
    return move == null || !move.from().equals(member.peerAddress())
        ? member
        : new Peer(member.id(), move.to(), member.clientAddress(), member.voter());
  }

  /** Treats these nodes like members, and no others. */
  public void introduce(List<Peer> peers) {
    strangers = View.of(null, peers);
  }

  /** Treats the voters that others name to a node with a new disk like members. */
  public void report(List<Peer> voters) {
    reported = View.of(null, voters);
  }

  public List<Peer> reported() {
    return reported.peers();
  }

  /** A member, or a node that was introduced or reported. */
  @Nullable Peer get(PeerId id) {
    Peer introduced = strangers.byId().get(id.value());
    if (introduced != null) {
      return introduced;
    }
    Peer member = view().byId().get(id.value());
    return member == null ? reported.byId().get(id.value()) : present(member);
  }

  /** Whether it is a member or was introduced. */
  boolean contains(PeerId id) {
    return get(id) != null;
  }

  /** The id of a peer of Ratis; it need not be a member. */
  public @Nullable PeerId idOf(@Nullable RaftPeerId id) {
    if (id == null) {
      return null;
    }
    Peer peer = view().byId().get(id.toString());
    return peer == null ? new PeerId(id.toString()) : peer.id();
  }

  public static RaftPeer toRatis(Peer peer) {
    return RaftPeer.newBuilder()
        .setId(peer.id().value())
        .setAddress(peer.peerAddress())
        .setClientAddress(peer.clientAddress())
        .setStartupRole(peer.voter() ? RaftPeerRole.FOLLOWER : RaftPeerRole.LISTENER)
        .build();
  }

  @SuppressWarnings("ReferenceEquality") // Ratis makes a new object for each change.
  private View view() {
    RaftServer.Division current = division;
    View known = view;
    if (current == null) {
      return known;
    }
    RaftConfiguration configuration = current.getRaftConf();
    if (configuration == known.source() || configuration == null) {
      return known;
    }
    Map<String, Peer> peers = new TreeMap<>();
    add(peers, configuration.getAllPeers(RaftPeerRole.LISTENER), false);
    add(peers, configuration.getAllPeers(RaftPeerRole.FOLLOWER), true);
    if (peers.isEmpty()) {
      return known;
    }
    View updated = View.of(configuration, peers.values());
    view = updated;
    return updated;
  }

  private static void add(Map<String, Peer> peers, Collection<RaftPeer> added, boolean voter) {
    for (RaftPeer peer : added) {
      String id = peer.getId().toString();
      String clientAddress = peer.getClientAddress();
      peers.put(
          id,
          new Peer(
              new PeerId(id),
              peer.getAddress(),
              clientAddress == null ? "" : clientAddress,
              voter));
    }
  }

  private record Move(String from, String to) {}

  private record View(
      @Nullable RaftConfiguration source, List<Peer> peers, Map<String, Peer> byId) {
    static View of(@Nullable RaftConfiguration source, Collection<Peer> peers) {
      Map<String, Peer> byId = new TreeMap<>();
      peers.forEach(peer -> byId.put(peer.id().value(), peer));
      List<Peer> sorted =
          peers.stream().sorted(Comparator.comparing(peer -> peer.id().value())).toList();
      return new View(source, sorted, byId);
    }
  }
}
