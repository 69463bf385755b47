// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static java.util.Objects.requireNonNull;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.ElectionTimeouts;
import io.quorumkeep.raft.ratis.snapshot.SnapshotStore;
import io.quorumkeep.raft.ratis.storage.BaseConfiguration;
import io.quorumkeep.raft.ratis.storage.ByteStrings;
import io.quorumkeep.raft.ratis.storage.NewDiskMarker;
import io.quorumkeep.raft.ratis.transport.RaftMembership;
import io.quorumkeep.raft.snapshot.SnapshotDirectory;
import io.quorumkeep.raft.testing.RecordingStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * The real node n3, while the test speaks for its leaders. Its log begins with the committed voters
 * n1 to n3.
 */
final class LoneFollower implements AutoCloseable {
  private static final String NAME = "n3";
  private static final ElectionTimeouts TIMEOUTS =
      new ElectionTimeouts(Duration.ofMillis(100), Duration.ofMillis(200));

  final ScriptedCluster cluster;
  private final Path directory;
  private final List<CompletableFuture<Void>> stalls = new ArrayList<>();

  LoneFollower(Path directory) throws IOException {
    this.directory = directory;
    cluster = new ScriptedCluster(directory, 0, 5, TIMEOUTS);
    start();
    stop();
    new NewDiskMarker(cluster.files().directory(NAME)).release(0);
    start();
    append(1, LogPosition.NONE, 1, "123 x").join();
  }

  static LogPosition at(long term, long index) {
    return new LogPosition(term, index);
  }

  void start() {
    cluster.start(NAME, /* listsAll= */ true);
  }

  void stop() {
    cluster.crash(NAME);
  }

  void restart() {
    stop();
    start();
  }

  RatisNode node() {
    return cluster.node(NAME);
  }

  Path group() {
    return RatisNode.groupDirectory(cluster.files().settings(NAME));
  }

  LogPosition last() {
    return ElectionState.lastEntry(node().division());
  }

  String members() throws IOException {
    return node()
        .electionState()
        .atomically(() -> Members.of(node().log().status().members()).toString());
  }

  void awaitApplied(long index) {
    cluster.await(
        "entry " + index, () -> node().division().getInfo().getLastAppliedIndex() >= index);
  }

  /**
   * Waits until the node has campaigned in vain, and has asked exactly these nodes, such as "12".
   */
  void awaitCampaignAmong(String others) {
    cluster.await(
        "a campaign among " + others,
        () -> node().electionProblem().orElse("").replaceAll("\\D", "").equals(others));
  }

  void awaitUnknownVoters() {
    cluster.await(
        "the node to abstain",
        () -> node().electionProblem().orElse("").equals(ConfigurationGuard.UNKNOWN));
  }

  /** The disk hangs from the next term on, until the result is completed. */
  CompletableFuture<Void> stall() {
    CompletableFuture<Void> stall = new CompletableFuture<>();
    stalls.add(stall);
    cluster.holdLogUntil(stall);
    return stall;
  }

  /** Makes data for "x", and a configuration for voters such as "123". */
  LogEntryProto entry(long term, long index, String content) {
    LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
    if (content.equals("x")) {
      entry
          .getStateMachineLogEntryBuilder()
          .setClientId(ClientId.valueOf(new UUID(term, 1)).toByteString())
          .setCallId(index)
          .setLogData(ByteString.copyFromUtf8(content));
    } else {
      for (String voter : Members.parse(content).voters()) {
        entry
            .getConfigurationEntryBuilder()
            .addPeers(RaftMembership.toRatis(cluster.files().peer(voter)).getRaftPeerProto());
      }
    }
    return entry.build();
  }

  /** Sends entries of the leader's own term, such as "123 x x", or a heartbeat. */
  CompletableFuture<AppendEntriesReplyProto> append(
      long term, LogPosition previous, long commit, String entries) {
    var append =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header())
            .setLeaderTerm(term)
            .setLeaderCommit(commit);
    if (previous.index() >= 0) {
      append.getPreviousLogBuilder().setTerm(previous.term()).setIndex(previous.index());
    }
    Stream.of(entries.split(" "))
        .filter(each -> !each.isEmpty())
        .forEach(each ->
            append.addEntries(entry(term, previous.index() + 1 + append.getEntriesCount(), each)));
    return exchange(RaftServerProtocolServiceStub::appendEntries, append.build());
  }

  /** Writes a snapshot below {@code group}. Without a configuration, it is one of release 0.4. */
  SnapshotDirectory writeSnapshot(
      Path group, LogPosition last, @Nullable LogEntryProto configuration) throws IOException {
    RecordingStateMachine state = new RecordingStateMachine();
    state.apply(last, ByteStrings.fromRatis(ByteString.EMPTY));
    SnapshotStore store = new SnapshotStore(cluster.files().clusterId(), group);
    if (configuration != null) {
      store.takeConfigurationsFrom(position -> BaseConfiguration.of(position, configuration));
    }
    return requireNonNull(store.take(state, () -> {})).directory();
  }

  /** A whole snapshot in one chunk, from the leader of its term. */
  InstallSnapshotRequestProto.Builder snapshot(
      LogPosition last, @Nullable LogEntryProto configuration) throws IOException {
    Path leader = Files.createTempDirectory(directory, "leader");
    var request =
        InstallSnapshotRequestProto.newBuilder()
            .setServerRequest(header())
            .setLeaderTerm(last.term());
    var chunk =
        request
            .getSnapshotChunkBuilder()
            .setRequestId(leader.getFileName().toString())
            .setDone(true);
    chunk.getTermIndexBuilder().setTerm(last.term()).setIndex(last.index());
    for (Path file : writeSnapshot(leader, last, configuration).files()) {
      byte[] data = Files.readAllBytes(file);
      chunk
          .addFileChunksBuilder()
          .setFilename(leader.relativize(file).toString())
          .setData(ByteString.copyFrom(data))
          .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(data)))
          .setDone(true);
    }
    return request;
  }

  CompletableFuture<InstallSnapshotResult> install(InstallSnapshotRequestProto.Builder chunk) {
    return exchange(RaftServerProtocolServiceStub::installSnapshot, chunk.build())
        .thenApply(InstallSnapshotReplyProto::getResult);
  }

  private RaftRpcRequestProto header() {
    RaftGroupMemberId leader =
        RaftGroupMemberId.valueOf(
            RaftPeerId.valueOf("n1"), RaftGroupId.valueOf(cluster.files().clusterId()));
    return VoteMessages.request(leader, new PeerId(NAME), 0, LogPosition.NONE, true)
        .getServerRequest();
  }

  private <Q, A> CompletableFuture<A> exchange(
      BiFunction<RaftServerProtocolServiceStub, StreamObserver<A>, StreamObserver<Q>> method,
      Q request) {
    return cluster.exchange("n1", NAME, method, request);
  }

  @Override
  public void close() {
    stalls.forEach(stall -> stall.complete(null));
    cluster.close();
  }
}
