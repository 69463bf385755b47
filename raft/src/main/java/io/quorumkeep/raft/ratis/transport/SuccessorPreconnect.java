// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the next leader connect to all members before leadership is transferred to it.
 *
 * <p>Ratis connects only when it first sends something, and a follower sends nothing. Requests wait
 * during a transfer, and would also wait for two TLS handshakes with each member.
 */
public final class SuccessorPreconnect {
  public static final String METHOD = "Preconnect";

  private static final Logger LOG = LoggerFactory.getLogger(SuccessorPreconnect.class);
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  private SuccessorPreconnect() {}

  /** On the leader. Never fails, because the transfer works without it, as with an older build. */
  public static CompletableFuture<Void> request(PeerChannel channel, PeerId successor) {
    return channel
        .call(successor, METHOD, ByteString.EMPTY, TIMEOUT)
        .handle((done, failure) -> {
          if (failure != null) {
            LOG.debug("{} did not connect to the members in advance", successor, failure);
          }
          return null;
        });
  }

  /** On the successor. Completes when each connection is up or has failed. */
  public static CompletableFuture<ByteString> connect(RaftServer server, RaftGroupId group) {
    List<CompletableFuture<Void>> attempts = new ArrayList<>();
    try {
      for (RaftPeer member : server.getDivision(group).getGroup().getPeers()) {
        if (!member.getId().equals(server.getId())
            && server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc) {
          PeerConnectionWatchdog.channels(rpc, member.getId())
              .forEach(channel -> attempts.add(connect(channel)));
        }
      }
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    return CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> ByteString.EMPTY);
  }

  private static CompletableFuture<Void> connect(ManagedChannel channel) {
    CompletableFuture<Void> settled = new CompletableFuture<>();
    channel.resetConnectBackoff();
    watch(channel, channel.getState(/* requestConnection= */ true), settled);
    return settled;
  }

  private static void watch(
      ManagedChannel channel, ConnectivityState state, CompletableFuture<Void> settled) {
    if (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
      channel.notifyWhenStateChanged(
          state, () -> watch(channel, channel.getState(/* requestConnection= */ false), settled));
    } else {
      settled.complete(null);
    }
  }
}
