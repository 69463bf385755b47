// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.PeerTls;
import io.quorumkeep.raft.ratis.transport.GrpcPeerChannel;
import io.quorumkeep.raft.ratis.transport.PeerCredentials;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import java.util.List;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;

/**
 * Calls other members in the name of a node whether that node runs or not, for tools that look for
 * a fault. It takes no part in the replication.
 */
public final class PeerDiagnosticClient implements AutoCloseable {
  private final PeerCredentials credentials;
  private final GrpcPeerChannel channel;
  private final RaftMembership known;

  /**
   * Prepares to connect.
   *
   * @throws IllegalArgumentException if the files cannot be used, or other members would refuse the
   *     certificate
   */
  public PeerDiagnosticClient(PeerTls tls, PeerId self, List<Peer> members) {
    known = new RaftMembership(members);
    credentials = new PeerCredentials(tls, self, known, (principal, path) -> false);
    credentials.requireWelcome();
    SslContext context = credentials.client();
    channel = new GrpcPeerChannel(known, () -> context, null);
  }

  /** Also calls these nodes, at these addresses, until it is called again. */
  public void introduce(List<Peer> peers) {
    known.introduce(peers);
  }

  /** Picks up renewed certificates from now on. */
  public void followRenewals() {
    credentials.start(channel::reconnect);
  }

  public PeerChannel channel() {
    return channel;
  }

  @Override
  public void close() {
    channel.close();
    credentials.close();
  }
}
