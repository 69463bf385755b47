// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.Peer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
