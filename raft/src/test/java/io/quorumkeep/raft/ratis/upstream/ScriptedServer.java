// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import static io.quorumkeep.raft.ratis.upstream.Entries.configuration;
import static io.quorumkeep.raft.ratis.upstream.Entries.members;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.testing.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/**
 * One plain Ratis server with a log on disk. The test makes the messages that it receives, and
 * {@link ScriptedPeers} answer those that it sends.
 *
 * <p>It starts without members, like a node that joins, and learns them from its log. None of its
 * timers expires during a test, unless the test sets an election timeout.
 */
final class ScriptedServer implements AutoCloseable {
  static final Duration TIMEOUT = Patience.LIMIT;
  static final Duration NEVER = Duration.ofMinutes(30);

  final ScriptedPeers peers = new ScriptedPeers();
  final RaftProperties properties = new RaftProperties();

  private final RaftPeerId id;
  private final RaftGroupId group;
  private @Nullable RaftServer server;

  /** Servers below the same directory belong to the same group. */
  ScriptedServer(Path directory, String name) {
    id = RaftPeerId.valueOf(name);
    group = RaftGroupId.valueOf(UUID.nameUUIDFromBytes(directory.toString().getBytes(UTF_8)));
    properties.set("raft.rpc.type", new ScriptedPeers.Type().name());
    properties.set("raft.server.storage.dir", directory.resolve(name).toString());
    // The log then holds only the entries that a test expects.
    properties.set("raft.server.log.log-metadata.enabled", "false");
    properties.set("raft.server.log.appender.buffer.byte-limit", "16KB");
    properties.set("raft.server.log.write.buffer.size", "32KB");
    properties.set("raft.server.log.preallocated.size", "4KB");
    set("raft.server.close.threshold", NEVER);
    set("raft.server.staging.timeout", NEVER.multipliedBy(2));
    electionTimeout(NEVER);
  }

  static ConditionFactory await() {
    return Awaitility.await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5));
  }

  /** Takes effect at the next start. */
  void electionTimeout(Duration timeout) {
    set("raft.server.rpc.timeout.min", timeout);
    set("raft.server.rpc.timeout.max", timeout);
    set("raft.server.leaderelection.leader.step-down.wait-time", timeout);
  }

  void start() throws IOException {
    start(new BaseStateMachine());
  }

  void start(StateMachine stateMachine) throws IOException {
    Parameters parameters = new Parameters();
    parameters.put(new ScriptedPeers.Type().name(), peers, ScriptedPeers.class);
    server =
        RaftServer.newBuilder()
            .setServerId(id)
            .setGroup(RaftGroup.valueOf(group))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachine(stateMachine)
            .build();
    server.start();
  }

  void restart() throws IOException {
    close();
    start();
  }

  RaftServer server() {
    return Objects.requireNonNull(server);
  }

  RaftServer.Division division() throws IOException {
    return server().getDivision(group);
  }

  DivisionInfo info() throws IOException {
    return division().getInfo();
  }

  RaftLog log() throws IOException {
    return division().getRaftLog();
  }

  /** The directory with the vote, the members and the log segments. */
  Path files() throws IOException {
    return division().getRaftStorage().getStorageDir().getCurrentDir().toPath();
  }

  /** How long the election timer has been running. */
  long silenceMillis() throws IOException {
    return info().getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs();
  }

  /** Delivers entries, or a heartbeat, that follow the last entry of this server. */
  void append(String leader, long term, long commitIndex, LogEntryProto... entries)
      throws IOException {
    AppendEntriesRequestProto.Builder request =
        appendRequest(leader, term, commitIndex).addAllEntries(List.of(entries));
    TermIndex last = log().getLastEntryTermIndex();
    if (last != null) {
      request.setPreviousLog(last.toProto());
    }
    assertThat(server().appendEntries(request.build()).getResult())
        .isEqualTo(AppendEntriesReplyProto.AppendResult.SUCCESS);
  }

  AppendEntriesRequestProto.Builder appendRequest(String leader, long term, long commitIndex) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(from(leader))
        .setLeaderTerm(term)
        .setLeaderCommit(commitIndex);
  }

  RequestVoteReplyProto vote(String candidate, long term, TermIndex last) throws IOException {
    return server().requestVote(voteRequest(candidate, term, last).build());
  }

  RequestVoteReplyProto preVote(String candidate, long term, TermIndex last) throws IOException {
    return server().requestVote(voteRequest(candidate, term, last).setPreVote(true).build());
  }

  /** Starts an election without waiting for the timer, as a leader does that hands over. */
  void campaign(String leader) throws IOException {
    StartLeaderElectionRequestProto request =
        StartLeaderElectionRequestProto.newBuilder()
            .setServerRequest(from(leader))
            .setLeaderLastEntry(log().getLastEntryTermIndex().toProto())
            .build();
    assertThat(server().startLeaderElection(request).getServerReply().getSuccess()).isTrue();
  }

  /** Makes this server the leader of term 2, with two committed entries. */
  void lead(String members) throws IOException {
    append("n2", 1, 0, configuration(1, 0, members));
    campaign("n2");
    replicateUntil(info()::isLeaderReady);
  }

  /** Wakes the appenders meanwhile, because one that missed a signal waits for its timer. */
  void replicateUntil(Callable<Boolean> condition) {
    await()
        .until(() -> {
          peers.appenders.forEach(LogAppender::notifyLogAppender);
          return condition.call();
        });
  }

  RaftClientReply replyTo(CompletableFuture<RaftClientReply> request) {
    replicateUntil(request::isDone);
    return request.join();
  }

  CompletableFuture<RaftClientReply> write() throws IOException {
    return server()
        .submitClientRequestAsync(
            RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(id)
                .setGroupId(group)
                .setType(RaftClientRequest.writeRequestType())
                .setMessage(Message.valueOf("data"))
                .build());
  }

  CompletableFuture<RaftClientReply> changeMembers(String names) throws IOException {
    return changeMembers(
        members(names, RaftPeerRole.FOLLOWER), members(names, RaftPeerRole.LISTENER));
  }

  CompletableFuture<RaftClientReply> changeMembers(List<RaftPeer> voters, List<RaftPeer> listeners)
      throws IOException {
    SetConfigurationRequest.Arguments members =
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInNewConf(voters)
            .setListenersInNewConf(listeners)
            .build();
    return server()
        .setConfigurationAsync(
            new SetConfigurationRequest(ClientId.randomId(), id, group, 0, members));
  }

  /** Without a successor, the leader only steps down. */
  CompletableFuture<RaftClientReply> transferLeadership(@Nullable String successor)
      throws IOException {
    RaftPeerId to = successor == null ? null : RaftPeerId.valueOf(successor);
    return server()
        .transferLeadershipAsync(
            new TransferLeadershipRequest(ClientId.randomId(), id, group, 0, to, NEVER.toMillis()));
  }

  RaftRpcRequestProto from(String sender) {
    RaftRpcRequestProto.Builder request =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(ByteString.copyFromUtf8(sender))
            .setReplyId(id.toByteString());
    request.getRaftGroupIdBuilder().setId(group.toByteString());
    return request.build();
  }

  /** The text with which the names of this server's threads and its log lines begin. */
  String name() {
    return id + "@" + group;
  }

  List<Thread> threads(String kind) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith(name() + "-" + kind))
        .toList();
  }

  @Override
  public void close() throws IOException {
    if (server != null) {
      // The idle thread that writes the log would take a second to notice the close.
      threads("SegmentedRaftLogWorker").forEach(Thread::interrupt);
      server.close();
      server = null;
    }
  }

  private RequestVoteRequestProto.Builder voteRequest(String candidate, long term, TermIndex last) {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(from(candidate))
        .setCandidateTerm(term)
        .setCandidateLastEntry(last.toProto());
  }

  private void set(String key, Duration value) {
    properties.set(key, value.toMillis() + "ms");
  }
}
