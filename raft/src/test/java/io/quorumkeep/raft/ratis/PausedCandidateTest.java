// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.ElectionTimeouts;
import io.quorumkeep.raft.ratis.ScriptedNetwork.Route;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A candidate whose machine is suspended in the middle of a round, so that its clock stops too.
 * Here, n5 has a timeout that never ends, and its request to n3 waits.
 */
@Tag("slow")
class PausedCandidateTest {
  private static final List<String> ALL = List.of("n1", "n2", "n3", "n4", "n5");

  /** The script needs one leader throughout, also on a busy machine. */
  private static final ElectionTimeouts PATIENT =
      new ElectionTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(3));

  private static final ElectionTimeouts ENDLESS =
      new ElectionTimeouts(Duration.ofHours(1), Duration.ofHours(2));

  private final CompletableFuture<Void> resumed = new CompletableFuture<>();

  @TempDir private Path directory;

  @AfterEach
  void resume() {
    resumed.complete(null);
    CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
  }

  @Test
  void givenVoteOfALostDisk_whenTheCandidateResumesAfterACommit_thenItIsNotElected() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 5, 5, PATIENT)) {
      cluster.settle(ALL);
      cluster.crash("n5");
      cluster.start("n5", ENDLESS);
      cluster.lead("n1");
      cluster.settle(ALL);
      RatisNode candidate = cluster.node("n5");
      RatisNode voter = cluster.node("n2");
      holdRequest(candidate.division(), "n3");
      cluster.network().apply(hidingTheElection(/* alsoAt= */ List.of("n2"), /* behind= */ ""));
      campaign(cluster, candidate);
      cluster.await("the vote", () -> new PeerId("n5").equals(voter.electionState().votedFor()));

      cluster.wipe("n2");
      cluster.network().apply(hidingTheElection(/* alsoAt= */ List.of(), /* behind= */ "n3"));
      cluster.start("n2");
      cluster.settle(List.of("n1", "n2", "n4"));
      resumed.complete(null);

      cluster.await("the end of the round", () -> !candidate.division().getInfo().isCandidate());
      cluster.invariants().assertHold();
      assertThat(candidate.electionProblem().orElse("")).contains("n2 ");
      cluster.network().apply(ScriptedNetwork.Rule.NONE);
      cluster.assertSafe(ALL);
    }
  }

  /** The hook is global, and other clusters may run too. */
  private void holdRequest(RaftServer.Division candidate, String voter) {
    var header =
        VoteMessages.request(candidate.getMemberId(), new PeerId(voter), 0, LogPosition.NONE, false)
            .getServerRequest();
    CodeInjectionForTesting.put(
        GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST,
        (local, remote, arguments) -> {
          if (arguments[0] instanceof RequestVoteRequestProto vote
              && vote.getServerRequest().equals(header)) {
            resumed.join();
          }
          return true;
        });
  }

  /** Hands over in the name of n1, which goes on leading. */
  private static void campaign(ScriptedCluster cluster, RatisNode candidate) {
    LogPosition last = ElectionState.lastEntry(candidate.division());
    var request =
        StartLeaderElectionRequestProto.newBuilder()
            .setServerRequest(
                VoteMessages.request(
                        cluster.node("n1").division().getMemberId(),
                        new PeerId("n5"),
                        0,
                        last,
                        false)
                    .getServerRequest())
            .setLeaderLastEntry(TermIndex.valueOf(last.term(), last.index()).toProto());
    ManagedChannel channel = cluster.files().connect("n1", "n5");
    try {
      var reply =
          RaftServerProtocolServiceGrpc.newBlockingStub(channel)
              .startLeaderElection(request.build());
      assertThat(reply.getServerReply().getSuccess()).isTrue();
    } finally {
      channel.shutdownNow();
    }
  }

  /**
   * Only n2 and n3 hear the candidate, and nobody else hears of its term.
   *
   * @param alsoAt who else is in that term
   * @param behind who hears the leader, but gets no entries
   */
  private static ScriptedNetwork.Rule hidingTheElection(List<String> alsoAt, String behind) {
    return new ScriptedNetwork.Rule() {
      @Override
      public @Nullable Object request(Route route, Object message) {
        if (route.caller().equals("n5")) {
          return List.of("n2", "n3").contains(route.callee()) ? message : null;
        }
        if (route.callee().equals("n5")) {
          return message instanceof StartLeaderElectionRequestProto ? message : null;
        }
        boolean isLost =
            alsoAt.contains(route.caller())
                || alsoAt.contains(route.callee())
                || (route.callee().equals(behind)
                    && message instanceof AppendEntriesRequestProto append
                    && append.getEntriesCount() > 0);
        return isLost ? null : message;
      }
    };
  }
}
