// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.ElectionTimeouts;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes new connections to members that answer nothing.
 *
 * <p>After an outage of the network, an old connection works again only when TCP or gRPC tries the
 * next time, which they do less and less often. So a member would be missing for as long again as
 * the outage took. Ratis 3.3.0 has no setting for that, and keeps its connections to itself.
 *
 * <p>Entries and heartbeats have separate connections, and a firewall can drop the idle one alone.
 * So a follower that answers heartbeats but acknowledges no entries gets new connections too.
 */
public final class PeerConnectionWatchdog implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerConnectionWatchdog.class);
  private static final String CLIENT = "org.apache.ratis.grpc.server.GrpcServerProtocolClient";

  /** An acknowledgment waits for a disk, so it may take this many times as long as a heartbeat. */
  private static final int ACKNOWLEDGMENT_FACTOR = 3;

  private static final VarHandle CHANNEL;
  private static final VarHandle HEARTBEATS;

  static {
    try {
      Class<?> client = Class.forName(CLIENT);
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(client, MethodHandles.lookup());
      CHANNEL = lookup.findVarHandle(client, "channel", ManagedChannel.class);
      HEARTBEATS = lookup.findVarHandle(client, "hbChannel", ManagedChannel.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis stores connections differently", e);
    }
  }

  private final RaftServer.Division division;
  private final GrpcPeerChannel channel;
  private final LeaderAppenders appenders;
  private final StalledFollowers stalled;
  private final long silenceMillis;
  private final long timeoutNanos;

  /** Since when members are missed, or have a new connection. */
  private final Map<RaftPeerId, Long> missed = new HashMap<>();

  /** Those that got a new connection and did not answer yet. */
  private final Set<RaftPeerId> reconnected = new HashSet<>();

  public PeerConnectionWatchdog(
      RaftServer.Division division,
      GrpcPeerChannel channel,
      LeaderAppenders appenders,
      ElectionTimeouts timeouts) {
    this.division = division;
    this.channel = channel;
    this.appenders = appenders;
    this.silenceMillis = timeouts.max().toMillis();
    this.timeoutNanos =
        Math.max(
            GrpcPeerChannel.LONGEST_SILENCE.toNanos(), timeouts.max().multipliedBy(3).toNanos());
    this.stalled = new StalledFollowers(ACKNOWLEDGMENT_FACTOR * timeoutNanos);
  }

  @Override
  public void run() {
    try {
      Set<RaftPeerId> silent = silent();
      missed.keySet().retainAll(silent);
      for (RaftPeerId member : Set.copyOf(reconnected)) {
        if (!silent.contains(member)) {
          // What was begun while the network was out may hang for as long again.
          reconnected.remove(member);
          channel.reconnect(new PeerId(member.toString()));
        }
      }
      for (RaftPeerId member : silent) {
        long now = System.nanoTime();
        if (now - missed.computeIfAbsent(member, id -> now) > timeoutNanos) {
          missed.put(member, now);
          reconnected.add(member);
          reconnect(division, member);
        }
      }
      reconnectStalled(silent);
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot replace an unresponsive connection", e);
    }
  }

  private void reconnectStalled(Set<RaftPeerId> silent) throws IOException {
    Map<RaftPeerId, Long> behind = appenders.followersBehind();
    behind.keySet().removeAll(silent);
    for (RaftPeerId follower : stalled.poll(behind, System.nanoTime())) {
      LOG.warn("{} answers heartbeats but acknowledges no entries; reconnecting", follower);
      reconnect(division, follower);
    }
  }

  /** Whom a leader does not hear; without a leader, all whose votes this member may need. */
  private Set<RaftPeerId> silent() {
    DivisionInfo info = division.getInfo();
    if (info.isLeader()) {
      return info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
          .filter(follower -> follower.getLastRpcElapsedTimeMs() > silenceMillis)
          .map(follower -> RaftPeerId.valueOf(follower.getId().getId()))
          .collect(Collectors.toSet());
    }
    return info.getLeaderId() != null
        ? Set.of()
        : division.getRaftConf().getAllPeers().stream()
            .map(RaftPeer::getId)
            .filter(voter -> !voter.equals(division.getId()))
            .collect(Collectors.toSet());
  }

  public static void reconnect(RaftServer.Division division, RaftPeerId member) throws IOException {
    if (division.getRaftServer().getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc) {
      // Ratis would first wait for calls in flight, which nobody answers.
      channels(rpc, member).forEach(ManagedChannel::shutdownNow);
      rpc.getProxies().resetProxy(member);
    }
  }

  /** The channels that Ratis uses for a member: one for entries, and one for heartbeats. */
  public static List<ManagedChannel> channels(RaftServerRpcWithProxy<?, ?> rpc, RaftPeerId member)
      throws IOException {
    Object client = rpc.getProxies().getProxy(member);
    return List.of((ManagedChannel) CHANNEL.get(client), (ManagedChannel) HEARTBEATS.get(client));
  }
}
