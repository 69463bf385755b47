// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import io.quorumkeep.peer.v1.PeerAddress;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;

/** Converts members to and from their form in peer calls. */
public final class PeerMessages {
  private PeerMessages() {}

  public static PeerAddress toMessage(Peer peer) {
    return PeerAddress.newBuilder()
        .setNode(peer.id().value())
        .setPeerAddress(peer.peerAddress())
        .setClientAddress(peer.clientAddress())
        .setVoter(peer.voter())
        .build();
  }

  public static Peer fromMessage(PeerAddress address) {
    return new Peer(
        new PeerId(address.getNode()),
        address.getPeerAddress(),
        address.getClientAddress(),
        address.getVoter());
  }
}
