// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * A transport that opens no port and answers in place of all other nodes. By default they grant
 * every vote, acknowledge every entry, and decline to take over the leadership.
 */
final class ScriptedPeers implements ServerFactory, RaftServerRpc {
  /** Ratis makes this by its class name, and hands it the peers as a parameter. */
  static final class Type implements RpcType {
    public Type() {}

    @Override
    public String name() {
      return Type.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return parameters.getNonNull(name(), ScriptedPeers.class);
    }
  }

  /** The peers that cannot be reached. */
  final Set<String> down = ConcurrentHashMap.newKeySet();

  /** The peers that can be reached for a vote, but not for an append. */
  final Set<String> onlyVoting = ConcurrentHashMap.newKeySet();

  final List<LogAppender> appenders = new CopyOnWriteArrayList<>();
  final List<RequestVoteRequestProto> voteRequests = new CopyOnWriteArrayList<>();
  final AtomicInteger takeOverRequests = new AtomicInteger();
  volatile Runnable beforeNewAppender = () -> {};
  volatile Runnable beforeVote = () -> {};

  private final List<AppendEntriesRequestProto> appends = new CopyOnWriteArrayList<>();

  /** The appends and heartbeats that a peer has acknowledged. */
  List<AppendEntriesRequestProto> appendsTo(String peer) {
    return appends.stream().filter(one -> receiver(one.getServerRequest()).equals(peer)).toList();
  }

  LogAppender appenderOf(String peer) {
    return appenders.stream()
        .filter(appender -> appender.getFollowerId().toString().equals(peer))
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    voteRequests.add(request);
    beforeVote.run();
    return RequestVoteReplyProto.newBuilder()
        .setServerReply(reply(request.getServerRequest()))
        .setTerm(request.getCandidateTerm())
        .build();
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
      throws IOException {
    if (onlyVoting.contains(receiver(request.getServerRequest()))) {
      throw new IOException("the append was lost");
    }
    RaftRpcReplyProto.Builder reply = reply(request.getServerRequest());
    long previous = request.hasPreviousLog() ? request.getPreviousLog().getIndex() : -1;
    appends.add(request);
    return AppendEntriesReplyProto.newBuilder()
        .setServerReply(reply)
        .setTerm(request.getLeaderTerm())
        .setResult(AppendEntriesReplyProto.AppendResult.SUCCESS)
        .setNextIndex(previous + request.getEntriesCount() + 1)
        .setFollowerCommit(request.getLeaderCommit())
        .build();
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    takeOverRequests.incrementAndGet();
    return StartLeaderElectionReplyProto.newBuilder()
        .setServerReply(reply(request.getServerRequest()).setSuccess(false))
        .build();
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
      throws IOException {
    throw new IOException("scripted peers take no snapshots");
  }

  @Override
  public LogAppender newLogAppender(
      RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    beforeNewAppender.run();
    LogAppender appender = ServerFactory.super.newLogAppender(server, leader, follower);
    appenders.add(appender);
    return appender;
  }

  @Override
  public RpcType getRpcType() {
    return new Type();
  }

  @Override
  public RaftServerRpc newRaftServerRpc(RaftServer server) {
    return this;
  }

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  @Override
  public void start() {}

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {}

  @Override
  public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

  @Override
  public void close() {}

  private RaftRpcReplyProto.Builder reply(RaftRpcRequestProto request) throws IOException {
    if (down.contains(receiver(request))) {
      throw new IOException(receiver(request) + " is down");
    }
    return RaftRpcReplyProto.newBuilder()
        .setRequestorId(request.getRequestorId())
        .setReplyId(request.getReplyId())
        .setRaftGroupId(request.getRaftGroupId())
        .setCallId(request.getCallId())
        .setSuccess(true);
  }

  private static String receiver(RaftRpcRequestProto request) {
    return request.getReplyId().toStringUtf8();
  }
}
