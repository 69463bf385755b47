// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;

/**
 * A change of who belongs to the cluster.
 *
 * @param before who does now; Ratis refuses the change if that is not so
 */
record MembershipChange(List<Peer> before, List<Peer> after) {

  /**
   * Makes the request.
   *
   * @param priority that all members have now. It means nothing, as it is the same for all; but
   *     Ratis 3.3.0 takes no notice of a new address unless it changes
   */
  SetConfigurationRequest request(RatisLog.Requests requests, int priority) {
    int next = isMove() ? 1 - priority : priority;
    return new SetConfigurationRequest(
        requests.clientId(),
        requests.self(),
        requests.groupId(),
        requests.callIds().incrementAndGet(),
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(those(before, true, priority))
            .setListenersInCurrentConf(those(before, false, priority))
            .setServersInNewConf(those(after, true, next))
            .setListenersInNewConf(those(after, false, next))
            .build());
  }

  /**
   * Whether the voters differ by one node at most, so that each majority before intersects each one
   * after. A new leader of Ratis 3.3.0 leaves a joint configuration even if it is not committed.
   */
  boolean changesOneVoteAtMost() {
    Map<String, Boolean> old = roles(before);
    Map<String, Boolean> next = roles(after);
    return Stream.concat(old.keySet().stream(), next.keySet().stream())
            .distinct()
            .filter(node -> !old.getOrDefault(node, false).equals(next.getOrDefault(node, false)))
            .count()
        <= 1;
  }

  /**
   * The same change, but a leader that it removes stays as a listener, for the next leader to
   * remove. Ratis 3.3.0 closes a leader that has left, and deadlocks if a request arrives
   * meanwhile.
   */
  MembershipChange keeping(PeerId leader) {
    if (roles(after).containsKey(leader.value())) {
      return this;
    }
    Stream<Peer> listener =
        before.stream()
            .filter(peer -> peer.id().equals(leader))
            .map(peer ->
                new Peer(leader, peer.peerAddress(), peer.clientAddress(), /* voter= */ false));
    return new MembershipChange(before, Stream.concat(after.stream(), listener).toList());
  }

  /** Whether the same nodes have the same roles, so that only an address can be new. */
  private boolean isMove() {
    return roles(before).equals(roles(after));
  }

  private static Map<String, Boolean> roles(List<Peer> peers) {
    Map<String, Boolean> roles = new TreeMap<>();
    peers.forEach(peer -> roles.put(peer.id().value(), peer.voter()));
    return roles;
  }

  private static List<RaftPeer> those(List<Peer> peers, boolean voters, int priority) {
    return peers.stream()
        .filter(peer -> peer.voter() == voters)
        .map(
            peer -> RaftPeer.newBuilder(RaftMembership.toRatis(peer)).setPriority(priority).build())
        .toList();
  }
}
