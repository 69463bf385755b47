// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.PeerId;
import java.util.Collection;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/**
 * The voters of one configuration, and which of them make a quorum.
 *
 * @param previous the voters before the change in a joint configuration; otherwise empty
 */
record Voters(Set<PeerId> current, Set<PeerId> previous) {
  static Voters of(RaftConfiguration configuration) {
    return new Voters(ids(configuration.getCurrentPeers()), ids(configuration.getPreviousPeers()));
  }

  /** The voters of both halves. */
  Stream<PeerId> all() {
    return Stream.concat(current.stream(), previous.stream()).distinct();
  }

  boolean contains(PeerId node) {
    return current.contains(node) || previous.contains(node);
  }

  /** Whether these nodes are a majority, in a joint configuration of both halves. */
  boolean isQuorum(Predicate<PeerId> nodes) {
    return isMajority(current, nodes) && (previous.isEmpty() || isMajority(previous, nodes));
  }

  /** Whether every quorum has one of these nodes. */
  boolean intersectsEveryQuorum(Predicate<PeerId> nodes) {
    return !isMajority(current, nodes.negate());
  }

  private static boolean isMajority(Set<PeerId> voters, Predicate<PeerId> nodes) {
    return voters.stream().filter(nodes).count() > voters.size() / 2;
  }

  private static Set<PeerId> ids(Collection<RaftPeer> peers) {
    return peers.stream()
        .map(peer -> new PeerId(peer.getId().toString()))
        .collect(Collectors.toUnmodifiableSet());
  }
}
