// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.CommitEvidence;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.ratis.transport.PeerService;
import io.quorumkeep.raft.testing.TestCluster;
import io.quorumkeep.raft.testing.TestPki;
import io.quorumkeep.testing.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a member says must be on its disk first. A power cut is not needed to see the order. */
@Tag("slow")
class DurableVoteTest {
  private static final Duration WHILE = Duration.ofMillis(300);
  private static final long LATER = 1000;

  @TempDir Path directory;
  private TestCluster cluster;

  @BeforeEach
  void formCluster() {
    cluster = new TestCluster(directory, 3, LogLimits.DEFAULT);
    cluster.startAll();
    for (String node : List.of("n1", "n2", "n3")) {
      cluster.awaitApplied(node, cluster.propose("begin"));
    }
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @Test
  void givenVoteThatIsNotDurable_whenAMemberAskedForIt_thenNoAnswerLeaves() {
    RequestVoteReplyProto reply = answerOfSlowDisk(this::vote);

    assertThat(reply.getServerReply().getSuccess()).isTrue();
  }

  @Test
  void givenTermThatIsNotDurable_whenItsLeaderAppends_thenNoAnswerLeaves() {
    AppendEntriesReplyProto reply = answerOfSlowDisk(this::heartbeat);

    assertThat(reply.getServerReply().getSuccess()).isTrue();
  }

  @Test
  void givenMemberThatIsToLead_whenItsOwnVoteIsNotDurable_thenItAsksForNoOther() {
    cluster.stop("n1");
    long before = termOfVoteForN1("n1");
    List<Long> elections = new CopyOnWriteArrayList<>();
    List<Long> early = new CopyOnWriteArrayList<>();
    Consumer<Path> force =
        path -> {
          long term = termOfVoteForN1("n1");
          if (path.endsWith("current") && term > before && !elections.contains(term)) {
            elections.add(term);
            try {
              Awaitility.await()
                  .during(WHILE)
                  .until(() -> termOfVoteForN1("n2") < term && termOfVoteForN1("n3") < term);
            } catch (ConditionTimeoutException e) {
              early.add(term);
            }
          }
        };
    try (RaftNode n1 = start(force)) {
      cluster.persist(
          () -> n1.log().status().isLeader(),
          leader -> leader.transferLeadership(new PeerId("n1"), TestCluster.ATTEMPT));

      assertThat(elections).isNotEmpty();
      assertThat(early).isEmpty();
    }
  }

  /** Asks n1 in a later term, and looks for a response while its disk takes its time. */
  private <A> A answerOfSlowDisk(Function<ManagedChannel, A> question) {
    cluster.stop(List.of("n1", "n2", "n3"));
    CountDownLatch waiting = new CountDownLatch(1);
    CountDownLatch done = new CountDownLatch(1);
    Consumer<Path> slowDisk =
        path -> {
          if (path.endsWith("current") && vote("n1").contains("term=" + LATER)) {
            waiting.countDown();
            await(done);
          }
        };
    TestPki.Issued n2 = cluster.pki().issue("n2", List.of("spiffe://test.quorumkeep/node/n2"));
    ManagedChannel channel = cluster.pki().connect(cluster.peer("n1").peerAddress(), n2);
    try (RaftNode n1 = start(slowDisk)) {
      CompletableFuture<A> answer = CompletableFuture.supplyAsync(() -> question.apply(channel));
      await(waiting);
      Awaitility.await().during(WHILE).until(() -> !answer.isDone());
      done.countDown();

      assertThat(answer).succeedsWithin(Patience.LIMIT);
      assertThat(n1.log().status().term()).isEqualTo(LATER);
      return answer.join();
    } finally {
      done.countDown();
      channel.shutdownNow();
    }
  }

  private RaftNode start(Consumer<Path> force) {
    return RatisNode.start(
        cluster.settings("n1"),
        cluster.stateMachine("n1"),
        Map.of(),
        (reason, cause) -> {
          throw new IllegalStateException(reason, cause);
        },
        CommitEvidence.NONE,
        new RatisNode.Hooks(force, List.of()));
  }

  private long termOfVoteForN1(String voter) {
    String vote = vote(voter);
    Matcher term = Pattern.compile("term=(\\d+)").matcher(vote);
    return vote.contains("votedFor=n1") && term.find() ? Long.parseLong(term.group(1)) : 0;
  }

  private String vote(String node) {
    try {
      return Files.readString(
          cluster
              .directory(node)
              .resolve("log/" + cluster.clusterId() + "/current")
              .resolve("raft-meta"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RequestVoteReplyProto vote(ManagedChannel channel) {
    Awaitility.await()
        .until(() ->
            !ClientCalls.blockingUnaryCall(
                    channel,
                    PeerService.method(StaleDiskGuard.METHOD),
                    CallOptions.DEFAULT,
                    ProgressReport.NOTHING_KNOWN.encode())
                .isEmpty());
    return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
        .requestVote(
            RequestVoteRequestProto.newBuilder()
                .setServerRequest(header())
                .setCandidateTerm(LATER)
                .setCandidateLastEntry(
                    TermIndexProto.newBuilder().setTerm(LATER - 1).setIndex(LATER))
                .build());
  }

  private AppendEntriesReplyProto heartbeat(ManagedChannel channel) {
    CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
    StreamObserver<AppendEntriesRequestProto> stream =
        RaftServerProtocolServiceGrpc.newStub(channel)
            .appendEntries(
                new StreamObserver<>() {
                  @Override
                  public void onNext(AppendEntriesReplyProto answer) {
                    reply.complete(answer);
                  }

                  @Override
                  public void onError(Throwable failure) {
                    reply.completeExceptionally(failure);
                  }

                  @Override
                  public void onCompleted() {}
                });
    stream.onNext(
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header())
            .setLeaderTerm(LATER)
            .build());
    return reply.join();
  }

  private RaftRpcRequestProto.Builder header() {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(ByteString.copyFromUtf8("n2"))
        .setReplyId(ByteString.copyFromUtf8("n1"))
        .setRaftGroupId(
            RaftGroupIdProto.newBuilder()
                .setId(RaftGroupId.valueOf(cluster.clusterId()).toByteString()));
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(TestCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
