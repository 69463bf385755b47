// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a node without a leader looks for the others. Its configuration, its log and the last
 * response may each have another address for a node, and any of them may be the current one. So it
 * tries them all in turn, even one that responds: that may be another member by now. Only a node's
 * own word ends the search for it.
 *
 * <p>Each method takes the members as the log has them. Confined to one thread.
 */
final class AddressBook {
  private final PeerId self;
  private final List<Peer> configured;
  private final Map<PeerId, String> announced = new HashMap<>();
  private List<Peer> learned = List.of();
  private int turn;

  AddressBook(PeerId self, List<Peer> configured) {
    this.self = self;
    this.configured = configured;
  }

  /** Another node has named the members. */
  void learn(List<Peer> members) {
    learned = members;
  }

  /** A node has said where it is. */
  void announce(PeerId node, String peerAddress) {
    announced.put(node, peerAddress);
  }

  /** The search has ended. The next one begins with the addresses of the log. */
  void reset() {
    announced.clear();
    learned = List.of();
    turn = 0;
  }

  /** A member at the address that it has announced, if it has. */
  Peer present(Peer member) {
    String address = announced.getOrDefault(member.id(), member.peerAddress());
    return new Peer(member.id(), address, member.clientAddress(), member.voter());
  }

  /** Every other node, at its most likely address. */
  List<Peer> others(List<Peer> members) {
    return candidates(members).stream().map(addresses -> addresses.get(0)).toList();
  }

  /** Whom to ask now, and where. There must be another node. */
  Peer next(List<Peer> members) {
    List<List<Peer>> nodes = candidates(members);
    List<Peer> addresses = nodes.get(Math.floorMod(turn, nodes.size()));
    Peer next = addresses.get(Math.floorMod(turn / nodes.size(), addresses.size()));
    turn++;
    return next;
  }

  /** After so many turns, every address has been tried. */
  int turnsForAll(List<Peer> members) {
    List<List<Peer>> nodes = candidates(members);
    return nodes.size() * nodes.stream().mapToInt(List::size).max().orElse(0);
  }

  /** Each other node with its addresses, for an operator. */
  String describe(List<Peer> members) {
    return candidates(members).stream()
        .map(addresses ->
            addresses.stream()
                .map(Peer::peerAddress)
                .collect(Collectors.joining(" or ", addresses.get(0).id() + " at ", "")))
        .collect(Collectors.joining(", "));
  }

  /** The other members that the configuration does not name. */
  List<PeerId> unlisted(List<Peer> members) {
    return members.stream()
        .map(Peer::id)
        .filter(id -> !id.equals(self))
        .filter(id -> configured.stream().noneMatch(peer -> peer.id().equals(id)))
        .toList();
  }

  /** For each other node its addresses, beginning with what was heard last. */
  private List<List<Peer>> candidates(List<Peer> members) {
    Map<PeerId, List<Peer>> nodes = new LinkedHashMap<>();
    for (Peer peer : Stream.of(configured, members, learned).flatMap(List::stream).toList()) {
      List<Peer> addresses = nodes.computeIfAbsent(peer.id(), id -> new ArrayList<>());
      Peer latest = present(peer);
      addresses.removeIf(other -> other.peerAddress().equals(latest.peerAddress()));
      addresses.add(0, latest);
    }
    nodes.remove(self);
    return List.copyOf(nodes.values());
  }
}
