// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.election.Voters;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/** Reads and compares Ratis's configurations. */
public final class Configurations {
  private Configurations() {}

  public static Voters voters(RaftConfiguration configuration) {
    return new Voters(ids(configuration.getCurrentPeers()), ids(configuration.getPreviousPeers()));
  }

  /** Ratis's own {@code equals} ignores listeners. */
  public static boolean isSame(RaftConfiguration one, RaftConfiguration other) {
    return one.equals(other)
        && ids(one.getAllPeers(RaftPeerRole.LISTENER))
            .equals(ids(other.getAllPeers(RaftPeerRole.LISTENER)));
  }

  private static Set<PeerId> ids(Collection<RaftPeer> peers) {
    return peers.stream()
        .map(peer -> new PeerId(peer.getId().toString()))
        .collect(Collectors.toUnmodifiableSet());
  }
}
