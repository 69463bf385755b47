// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ratis.storage.TermHistory;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;

/**
 * The gRPC transport of Ratis with {@link EagerCommitAppender}. Ratis makes it by its class name.
 */
public final class EagerCommitRpc implements RpcType {
  private static final String PARTS = "quorumkeep.parts";

  /** What this transport needs that Ratis does not know. */
  public record Dependencies(
      LeaderAppenders appenders,
      PeerStreamServer streams,
      PeerCredentials credentials,
      RaftMembership members,
      TermHistory terms,
      Runnable logUnreadable) {}

  public EagerCommitRpc() {}

  public static void set(Parameters parameters, Dependencies deps) {
    parameters.put(PARTS, deps, Dependencies.class);
  }

  @Override
  public String name() {
    return EagerCommitRpc.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new Factory(parameters);
  }

  private static final class Factory extends GrpcFactory {
    private final Dependencies deps;
    private final SslContext client;
    private final GrpcServices.Customizer customizer;

    Factory(Parameters parameters) {
      super(parameters);
      this.deps = parameters.getNonNull(PARTS, Dependencies.class);
      this.client = deps.credentials().client();
      this.customizer = GrpcConfigKeys.Server.servicesCustomizer(parameters);
    }

    /** As Ratis does it, but with contexts of TLS that can be renewed. */
    @Override
    public GrpcServices newRaftServerRpc(RaftServer server) {
      SslContext context = deps.credentials().server();
      PeerHandshakes handshakes = new PeerHandshakes(context, deps.credentials().handshakes());
      return GrpcServicesImpl.newBuilder()
          .setServer(server)
          .setCustomizer((builder, types) ->
              customizer.customize(builder.protocolNegotiator(handshakes), types))
          .setAdminSslContext(context)
          .setClientSslContext(context)
          .setServerSslContextForServer(context)
          .setServerSslContextForClient(client)
          .build();
    }

    @Override
    public LogAppender newLogAppender(
        RaftServer.Division server, LeaderState state, FollowerInfo follower) {
      return new EagerCommitAppender(deps, this::connect, server, state, follower);
    }

    /** Beside the connection that Ratis has. */
    private ManagedChannel connect(RaftPeer peer) {
      Peer known = deps.members().get(new PeerId(peer.getId().toString()));
      return GrpcPeerChannel.open(known == null ? peer.getAddress() : known.peerAddress(), client);
    }
  }
}
