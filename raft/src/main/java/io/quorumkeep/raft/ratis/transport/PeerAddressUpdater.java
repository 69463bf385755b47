// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import io.quorumkeep.raft.Peer;
import java.io.Closeable;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.PeerProxyMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes Ratis speak to each node at its present address, also to one that was a member before and
 * comes in again. Ratis 3.3.0 keeps the first address that it hears of for a name, which may be
 * from long ago if the log has just been read, and keeps the map of them to itself.
 */
public final class PeerAddressUpdater implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerAddressUpdater.class);
  private static final VarHandle PEERS;
  private static final VarHandle PEER;

  static {
    try {
      Class<?> entry = Class.forName(PeerProxyMap.class.getName() + "$PeerAndProxy");
      MethodHandles.Lookup lookup = MethodHandles.lookup();
      PEERS =
          MethodHandles.privateLookupIn(PeerProxyMap.class, lookup)
              .findVarHandle(PeerProxyMap.class, "peers", Map.class);
      PEER =
          MethodHandles.privateLookupIn(entry, lookup).findVarHandle(entry, "peer", RaftPeer.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis stores addresses differently", e);
    }
  }

  private final RaftServer server;
  private final RaftMembership members;

  public PeerAddressUpdater(RaftServer server, RaftMembership members) {
    this.server = server;
    this.members = members;
  }

  /** Closing a connection can take seconds, so all are replaced before any is closed. */
  @Override
  public void run() {
    List<Closeable> replaced = new ArrayList<>();
    try {
      if (server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc) {
        for (Peer member : members.known()) {
          poll(member, rpc.getProxies(), replaced);
        }
      }
    } catch (IOException e) {
      LOG.warn("cannot switch to the new address of a member yet; retrying", e);
    } catch (RuntimeException e) {
      LOG.error("cannot reach a member at its new address; restart this node", e);
    }
    replaced.forEach(connection -> IOUtils.cleanup(LOG, connection));
  }

  private static void poll(Peer member, PeerProxyMap<?> proxies, List<Closeable> replaced)
      throws IOException {
    Map<?, ?> known = (Map<?, ?>) PEERS.get(proxies);
    RaftPeerId id = RaftPeerId.valueOf(member.id().value());
    Object entry = known.get(id);
    String before = entry == null ? "" : ((RaftPeer) PEER.get(entry)).getAddress();
    if (!before.isEmpty() && !before.equals(member.peerAddress())) {
      LOG.info("{} moved from {} to {}", member.id(), before, member.peerAddress());
      // After a reset, an election would connect to the old address again, and nobody close that.
      replaced.add(proxies.getProxy(id));
      known.remove(id);
      proxies.addRaftPeers(List.of(RaftMembership.toRatis(member)));
    }
  }
}
