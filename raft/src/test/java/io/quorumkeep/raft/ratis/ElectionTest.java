// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ratis.ScriptedNetwork.Route;
import io.quorumkeep.raft.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What {@link MemberChangeEnumerationTest} cannot reach with one fault. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ElectionTest {
  private static final List<String> THREE = List.of("n1", "n2", "n3");
  private static final Duration SEVERAL_TIMEOUTS = Duration.ofSeconds(4);

  private final List<String> hooks = new ArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void removeHooks() {
    hooks.forEach(CodeInjectionForTesting::remove);
  }

  @Test
  void givenLeaderThatWasDeposedWhileFrozen_whenItReachesAnEmptyNode_thenItCommitsNothing() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      // Ratis deposes a leader by its own clock, which this test cannot stop. So the test keeps
      // what the leader sent, and has it arrive when the leader would have woken up.
      AppendEntriesRequestProto deposed = heartbeatOf(cluster, "n1", "n3");
      cluster.crash("n1");
      cluster.network().mend("n1");
      cluster.settle(List.of("n2", "n3"));
      cluster.network().isolate("n2");
      cluster.restartEmpty("n3");

      assertThat(send(cluster, deposed)).isEqualTo(Status.Code.FAILED_PRECONDITION);

      cluster.start("n1");
      cluster.await(
          "n3 to ask", () -> cluster.node("n3").electionProblem().orElse("").endsWith("from n2"));
      assertThat(send(cluster, deposed)).isEqualTo(Status.Code.FAILED_PRECONDITION);
      assertThat(cluster.node("n3").log().status().term()).isZero();

      cluster.network().mend("n2");
      cluster.assertSafe(THREE);
    }
  }

  @Test
  void givenEmptyNodeThatKnowsTheTerm_whenADeposedLeaderCalls_thenItIsRefused() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      AppendEntriesRequestProto deposed = heartbeatOf(cluster, "n1", "n3");
      cluster.lead("n2");
      cluster.network().apply(losingAppendsTo("n3", deposed.getLeaderTerm()));

      cluster.restartEmpty("n3");

      cluster.await("the term", () -> refusal(cluster, deposed).startsWith("other voters are in"));
    }
  }

  @Test
  void givenPromotionThatOneOfTwoVotersMissed_whenTheOtherLosesItsDisk_thenNoEntryIsLost() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 2, 3)) {
      cluster.settle(List.of("n1", "n2"));
      cluster.start("n3");
      cluster.changeTo(Members.parse("12+3"));
      cluster.settle(THREE);
      cluster.lead("n1");
      long term = cluster.node("n1").log().status().term();
      // The leader cannot commit the joint entry, and steps down. n2 then votes for n1 or n3.
      cluster.network().apply(losingAppendsFromTheJointEntryOn("n2"));
      var unused = cluster.requestChange(cluster.node("n1"), Members.parse("123"));
      RaftServer.Division promoted = cluster.node("n3").division();

      cluster.await(
          "the first entry of another term", () -> ElectionState.lastEntry(promoted).term() > term);

      // With all three as voters, n1 and n3 would commit entries of which n2 could report nothing.
      assertThat(Members.of(cluster.node("n3").log().status().members()))
          .isEqualTo(Members.parse("12+3"));
      cluster.network().isolate("n3");
      cluster.restartEmpty("n1");
      cluster.network().apply(ScriptedNetwork.Rule.NONE);
      cluster.write(List.of("n1", "n2"));
      cluster.network().mend("n3");
      cluster.changeTo(Members.parse("123"));
      cluster.assertSafe(THREE);
    }
  }

  @Test
  void givenUndonePromotionThatIsNotCommitted_whenAVoterLosesItsDisk_thenALeaderIsElected() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 2, 3)) {
      cluster.settle(List.of("n1", "n2"));
      cluster.start("n3");
      cluster.changeTo(Members.parse("12+3"));
      cluster.settle(THREE);
      cluster.lead("n1");
      long term = cluster.node("n1").log().status().term();
      RaftServer.Division other = cluster.node("n2").division();
      long joint = cluster.node("n1").division().getRaftLog().getNextIndex();
      cluster
          .network()
          .apply(
              new ScriptedNetwork.Rule() {
                @Override
                public @Nullable Object request(Route route, Object message) {
                  return isVoteNotFor("n1", route, message) ? null : message;
                }

                @Override
                public boolean deliversResponse(Route route, Object message) {
                  return !(route.callee().equals("n2")
                      && message instanceof AppendEntriesReplyProto reply
                      && reply.getMatchIndex() >= joint);
                }
              });
      var unused = cluster.requestChange(cluster.node("n1"), Members.parse("123"));
      cluster.await("the joint entry", () -> ElectionState.lastEntry(other).index() >= joint);
      cluster.crash("n1");
      cluster.start("n1");
      cluster.await("the undoing entry", () -> ElectionState.lastEntry(other).term() > term);

      cluster.restartEmpty("n1");
      cluster.network().apply(ScriptedNetwork.Rule.NONE);

      cluster.assertSafe(THREE);
    }
  }

  @Test
  void givenUndoneRemovalThatTheOldLeaderCompleted_whenOnlyThatNodeCanWin_thenItIsElected() {
    List<String> four = List.of("n1", "n2", "n3", "n4");
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 4, 4)) {
      cluster.settle(four);
      cluster.lead("n1");
      RaftServer.Division old = cluster.node("n1").division();
      long joint = old.getRaftLog().getNextIndex();
      // Only n1 learns that the joint entry is committed, and has the final one.
      cluster
          .network()
          .apply(
              new ScriptedNetwork.Rule() {
                @Override
                public @Nullable Object request(Route route, Object message) {
                  boolean tellsCommit =
                      route.caller().equals("n1")
                          && message instanceof AppendEntriesRequestProto append
                          && append.getLeaderCommit() >= joint;
                  return tellsCommit || isVoteNotFor("n2", route, message) ? null : message;
                }
              });
      var unusedChange = cluster.requestChange(cluster.node("n1"), Members.parse("123"));
      cluster.await("the final entry", () -> old.getRaftConf().getLogEntryIndex() > joint);
      cluster.network().isolate("n1");
      cluster.settle(List.of("n2", "n3", "n4"));
      cluster.network().isolate("n3");
      RaftServer.Division newest = cluster.node("n4").division();
      long next = newest.getRaftLog().getNextIndex();
      var unusedWrite = cluster.propose(cluster.node("n2"), 0);
      cluster.await("the entry on n4", () -> newest.getRaftLog().getNextIndex() > next);

      cluster.crash("n2");
      cluster.network().mend("n1");
      cluster.network().mend("n3");
      cluster.network().apply(ScriptedNetwork.Rule.NONE);

      cluster.assertSafe(List.of("n1", "n3", "n4"));
    }
  }

  private static boolean isVoteNotFor(String candidate, Route route, Object message) {
    return message instanceof RequestVoteRequestProto && !route.caller().equals(candidate);
  }

  private static ScriptedNetwork.Rule losingAppendsFromTheJointEntryOn(String node) {
    AtomicBoolean isLosing = new AtomicBoolean();
    return new ScriptedNetwork.Rule() {
      @Override
      public @Nullable Object request(Route route, Object message) {
        if (!route.callee().equals(node)
            || !(message instanceof AppendEntriesRequestProto append)) {
          return message;
        }
        if (append.getEntriesList().stream()
            .anyMatch(entry -> entry.getConfigurationEntry().getOldPeersCount() > 0)) {
          isLosing.set(true);
        }
        return isLosing.get() ? null : message;
      }
    };
  }

  @Test
  void givenNodeThatKeepsAskingForPreVotes_whenTheLeaderFails_thenTheOthersElectOne() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      List<ManagedChannel> channels =
          List.of(cluster.files().connect("n1", "n2"), cluster.files().connect("n1", "n3"));
      try {
        preVote(cluster, channels.get(0), "n1", "n2");
        preVote(cluster, channels.get(1), "n1", "n3");

        cluster.network().apply(onlyPreVotesFrom("n1"));

        cluster.await(
            "a leader",
            () -> {
              preVote(cluster, channels.get(0), "n1", "n2");
              preVote(cluster, channels.get(1), "n1", "n3");
              return cluster.leads("n2") || cluster.leads("n3");
            });
      } finally {
        channels.forEach(ManagedChannel::shutdownNow);
      }
    }
  }

  /** n4 came after n3 had left, and has never seen it in a configuration. */
  @Test
  void givenNodeWithoutALeader_whenAStrangerAndAFormerMemberAsk_thenOnlyTheStrangerIsHeard() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 5)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      cluster.changeTo(Members.parse("12"));
      cluster.crash("n3");
      cluster.network().mend("n3");
      cluster.settle(List.of("n1", "n2"));
      List.of("n1", "n2").forEach(node -> cluster.node(node).snapshot(TestCluster.TIMEOUT).join());
      cluster.start("n4");
      cluster.changeTo(Members.parse("12+4"));
      cluster.settle(List.of("n1", "n2", "n4"));
      Awaitility.await()
          .during(SEVERAL_TIMEOUTS)
          .until(() -> preVote(cluster, "n5", "n4") == Status.Code.PERMISSION_DENIED);

      List.of("n1", "n2", "n4").forEach(cluster::crash);
      cluster.start("n4");

      cluster.await("n5", () -> preVote(cluster, "n5", "n4") == Status.Code.FAILED_PRECONDITION);
      assertThat(preVote(cluster, "n3", "n4")).isEqualTo(Status.Code.PERMISSION_DENIED);
    }
  }

  @Test
  void givenMessageForAnotherNode_whenItArrives_thenItIsRefused() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      AppendEntriesRequestProto forSecond = heartbeatOf(cluster, "n1", "n2");

      assertThat(exchange(cluster, forSecond))
          .failsWithin(TestCluster.TIMEOUT)
          .withThrowableThat()
          .withMessageContaining("n3 listens at its address");
    }
  }

  /** A leader resends after a timeout or a broken connection, and may have more entries by then. */
  @Test
  void givenLongerRepetitionOfAnAppendInFlight_whenItIsAcknowledged_thenTheLogHasItsEntries() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      RaftServer.Division third = lastSurvivor(cluster);
      LogPosition last = ElectionState.lastEntry(third);

      List<CompletableFuture<AppendEntriesReplyProto>> replies =
          whileTheLogIsBusy(
              cluster,
              third,
              () -> exchange(cluster, append(cluster, 100, last, entry(), entry())),
              () -> exchange(cluster, append(cluster, 100, last, entry(), entry(), entry())));

      assertThat(replies.get(1).join().getMatchIndex()).isEqualTo(last.index() + 3);
      assertThat(ElectionState.lastEntry(third).index()).isEqualTo(last.index() + 3);
    }
  }

  @Test
  void givenLostAcknowledgmentOfALeadersFirstEntry_whenTheStreamIsReset_thenItCommits() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      // Whoever leads now, the next leader is elected only after the rule is in place.
      THREE.forEach(cluster.network()::isolate);
      cluster.crash("n1");
      cluster.await("no leader", () -> THREE.stream().noneMatch(cluster::leads));
      long term = Collections.max(cluster.network().leaders().keySet());
      AtomicBoolean isLost = new AtomicBoolean();
      cluster.network().apply(losingAcknowledgmentsAfter(term, isLost));
      cluster.running().forEach(cluster.network()::mend);
      cluster.await("the acknowledgment", isLost::get);

      cluster.network().apply(ScriptedNetwork.Rule.NONE);

      cluster.assertSafe(List.of("n2", "n3"));
    }
  }

  @Test
  void givenAppendThatIsBeingTaken_whenAVoteWithoutItsEntriesArrives_thenItWaitsAndIsRefused() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      RaftServer.Division third = lastSurvivor(cluster);
      LogPosition last = ElectionState.lastEntry(third);
      RequestVoteRequestProto vote =
          request(cluster, "n2", "n3", 101, false).toBuilder()
              .setCandidateLastEntry(TermIndex.valueOf(last.term(), last.index()).toProto())
              .build();
      AtomicReference<Thread> appending = new AtomicReference<>();
      cluster.network().apply(notingAppends(appending));
      CompletableFuture<Void> taking = new CompletableFuture<>();
      CompletableFuture<Void> mayEnd = new CompletableFuture<>();
      hook(
          "RaftServerImpl.appendEntries.logComplete",
          () -> Thread.currentThread().equals(appending.get()) && !taking.isDone(),
          () -> {
            taking.complete(null);
            mayEnd.join();
          });
      ManagedChannel channel = cluster.files().connect("n2", "n3");
      try {
        var unused = exchange(cluster, append(cluster, 100, last, entry()));
        cluster.await("the append", taking::isDone);

        var reply = RaftServerProtocolServiceGrpc.newFutureStub(channel).requestVote(vote);

        Awaitility.await().during(Duration.ofSeconds(2)).until(() -> !reply.isDone());
        mayEnd.complete(null);
        assertThat(reply)
            .succeedsWithin(TestCluster.TIMEOUT)
            .matches(refusal -> !refusal.getServerReply().getSuccess());
      } finally {
        mayEnd.complete(null);
        channel.shutdownNow();
      }
    }
  }

  /**
   * n1 stands for a candidate that is suspended after its first request, so nobody else learns its
   * term.
   */
  @Test
  void givenVoteThatOnlyItsCandidateKnows_whenTheVoterHasLostItsDisk_thenItDoesNotVoteAgain() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 5, 5)) {
      List<String> others = List.of("n2", "n3", "n4", "n5");
      cluster.settle(cluster.running());
      cluster.crash("n1");
      cluster.network().mend("n1");
      cluster
          .network()
          .apply(
              new ScriptedNetwork.Rule() {
                @Override
                public @Nullable Object request(Route route, Object message) {
                  return route.caller().equals("n1")
                          || !List.of(route.caller(), route.callee()).contains("n3")
                      ? message
                      : null;
                }
              });
      long term = cluster.write(List.of("n2", "n4", "n5")).term() + 1;
      cluster.await("the first vote", () -> vote(cluster, "n1", term).equals("granted"));

      cluster.wipe("n3");
      cluster.network().apply(ScriptedNetwork.Rule.NONE);
      cluster.start("n3");
      cluster.settle(others);

      assertThat(vote(cluster, "n2", term)).contains("previous disk");
      cluster.assertSafe(others);
    }
  }

  @Test
  void givenVoter_whenItRestarts_thenOnlyThatChangesItsIncarnation() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      long first = incarnation(cluster);
      assertThat(incarnation(cluster)).isEqualTo(first);

      cluster.crash("n3");
      cluster.start("n3");
      cluster.settle(THREE);

      assertThat(incarnation(cluster)).isNotEqualTo(first);
    }
  }

  @Test
  void givenWinnerThatCannotLead_whenItFails_thenItSaysWhyAndAnotherLeads() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      RatisNode second = cluster.node("n2");
      hook(
          "LeaderState.placeholder",
          () -> Thread.holdsLock(second.division()),
          () -> {
            throw new IllegalStateException("no leader today");
          });

      cluster.await(
          "n2 to fail",
          () -> {
            if (second.electionProblem().orElse("").contains("no leader today")) {
              return true;
            }
            var unused = cluster.node("n1").transferLeadership(new PeerId("n2"), Duration.ZERO);
            return false;
          });

      // A candidate holds this lock from the moment at which it wins until it has given up.
      synchronized (second.division()) {
        assertThat(second.division().getInfo().isLeader()).isFalse();
      }
      cluster.write(List.of("n1", "n3"));
      cluster.assertSafe(THREE);
    }
  }

  @Test
  void givenLeaderThatCommitsNothing_whenAQuorumHasItsEntries_thenItStepsDown() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      long term = cluster.node("n1").log().status().term();
      String committer = cluster.node("n1").division().getMemberId() + "-LeaderStateImpl";

      // Ratis ends this thread at an interrupt, as at any other exception.
      Thread.getAllStackTraces().keySet().stream()
          .filter(thread -> thread.getName().equals(committer))
          .forEach(Thread::interrupt);

      cluster.await("a later term", () -> cluster.write(THREE).term() > term);
      cluster.assertSafe(THREE);
    }
  }

  @Test
  void givenLeaderWhoseQuorumIsSlowToCatchUp_whenItWaits_thenItKeepsItsTerm() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 2, 2)) {
      cluster.settle(List.of("n1", "n2"));
      cluster.lead("n1");
      cluster.network().apply(losingEntries());

      var unused = cluster.node("n1").transferLeadership(new PeerId("n2"), TestCluster.ATTEMPT);

      // An election for another reason only starts the wait again.
      AtomicReference<Long> term = new AtomicReference<>();
      Awaitility.await()
          .during(SEVERAL_TIMEOUTS)
          .until(() -> {
            long now = cluster.node("n1").log().status().term();
            return Long.valueOf(now).equals(term.getAndSet(now));
          });
    }
  }

  @Test
  void givenNoMajority_whenAnElectionIsLost_thenTheNodeNamesTheMissingVotes() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.crash("n2");
      cluster.restartEmpty("n3");

      cluster.await(
          "the reason",
          () ->
              cluster
                  .node("n1")
                  .electionProblem()
                  .orElse("")
                  .equals(
                      "this node lost its last election: n2 cannot be reached; n3 does not vote,"
                          + " because it has a new or outdated disk, and must catch up with a"
                          + " leader first"));
    }
  }

  @Test
  void givenChangeOfTwoVotes_whenAsked_thenRefused() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 4)) {
      cluster.settle(THREE);
      cluster.lead("n1");

      assertThat(cluster.requestChange(cluster.node("n1"), Members.parse("124")))
          .failsWithin(TestCluster.TIMEOUT)
          .withThrowableThat()
          .withMessageContaining("only one vote");
      assertThat(cluster.node("n1").log().status().members()).map(Peer::id).hasSize(3);
    }
  }

  @Test
  void givenLeaderThatGaveUpItsVote_whenAskedAgain_thenItProposesNothing() {
    try (ScriptedCluster cluster = new ScriptedCluster(directory, 3, 3)) {
      cluster.settle(THREE);
      cluster.lead("n1");
      cluster.changeTo(Members.parse("23+1"));
      cluster.settle(THREE);

      assertThat(cluster.requestChange(cluster.node("n1"), Members.parse("23")))
          .failsWithin(TestCluster.TIMEOUT)
          .withThrowableThat()
          .withMessageContaining("has no vote");
    }
  }

  /** Leaves n3 alone, so that the test can speak for the others. */
  private static RaftServer.Division lastSurvivor(ScriptedCluster cluster) {
    cluster.settle(THREE);
    List<String> others = List.of("n1", "n2");
    others.forEach(cluster.network()::isolate);
    TestCluster.atOnce(others, cluster::crash);
    others.forEach(cluster.network()::mend);
    return cluster.node("n3").division();
  }

  /** Sends an append, holds it just before the log takes its entries, and sends something else. */
  private static <T> List<CompletableFuture<T>> whileTheLogIsBusy(
      ScriptedCluster cluster,
      RaftServer.Division node,
      Supplier<CompletableFuture<T>> append,
      Supplier<CompletableFuture<T>> other) {
    AutoCloseableLock reader = ((RaftLogBase) node.getRaftLog()).readLock();
    try (reader) {
      CompletableFuture<T> first = append.get();
      cluster.await("the append", () -> node.getInfo().getCurrentTerm() == 100);
      CompletableFuture<T> second = other.get();
      Awaitility.await().during(Duration.ofSeconds(2)).until(() -> !first.isDone());
      return List.of(first, second);
    }
  }

  private static LogEntryProto.Builder entry() {
    return LogEntryProto.newBuilder()
        .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(-1));
  }

  private static AppendEntriesRequestProto append(
      ScriptedCluster cluster, long term, LogPosition previous, LogEntryProto.Builder... entries) {
    AppendEntriesRequestProto.Builder append =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(request(cluster, "n1", "n3", 0, true).getServerRequest())
            .setLeaderTerm(term)
            .setPreviousLog(TermIndex.valueOf(previous.term(), previous.index()).toProto())
            .setLeaderCommit(-1);
    for (LogEntryProto.Builder entry : entries) {
      append.addEntries(
          entry.setTerm(term).setIndex(previous.index() + 1 + append.getEntriesCount()));
    }
    return append.build();
  }

  /** Runs code at one of Ratis's own hooks. They are global, and other clusters run too. */
  private void hook(String point, BooleanSupplier isMeant, Runnable code) {
    hooks.add(point);
    CodeInjectionForTesting.put(
        point,
        (local, remote, arguments) -> {
          if (isMeant.getAsBoolean()) {
            code.run();
          }
          return true;
        });
  }

  private static ScriptedNetwork.Rule notingAppends(AtomicReference<Thread> thread) {
    return new ScriptedNetwork.Rule() {
      @Override
      public Object request(Route route, Object message) {
        if (message instanceof AppendEntriesRequestProto) {
          thread.set(Thread.currentThread());
        }
        return message;
      }
    };
  }

  private static ScriptedNetwork.Rule onlyPreVotesFrom(String node) {
    return new ScriptedNetwork.Rule() {
      @Override
      public @Nullable Object request(Route route, Object message) {
        boolean isPreVote = message instanceof RequestVoteRequestProto vote && vote.getPreVote();
        return isPreVote || !route.caller().equals(node) ? message : null;
      }
    };
  }

  private static ScriptedNetwork.Rule losingEntries() {
    return new ScriptedNetwork.Rule() {
      @Override
      public @Nullable Object request(Route route, Object message) {
        return message instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 0
            ? null
            : message;
      }
    };
  }

  private static ScriptedNetwork.Rule losingAppendsTo(String node, long exceptTerm) {
    return new ScriptedNetwork.Rule() {
      @Override
      public @Nullable Object request(Route route, Object message) {
        return route.callee().equals(node)
                && message instanceof AppendEntriesRequestProto append
                && append.getLeaderTerm() != exceptTerm
            ? null
            : message;
      }
    };
  }

  private static ScriptedNetwork.Rule losingAcknowledgmentsAfter(long term, AtomicBoolean isLost) {
    return new ScriptedNetwork.Rule() {
      @Override
      public boolean deliversResponse(Route route, Object message) {
        boolean loses =
            message instanceof AppendEntriesReplyProto reply
                && reply.getTerm() > term
                && reply.getMatchIndex() >= 0
                && reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS;
        isLost.compareAndSet(false, loses);
        return !loses;
      }
    };
  }

  private static AppendEntriesRequestProto heartbeatOf(
      ScriptedCluster cluster, String leader, String follower) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(request(cluster, leader, follower, 0, true).getServerRequest())
        .setLeaderTerm(cluster.node(leader).log().status().term())
        .setLeaderCommit(-1)
        .build();
  }

  private static Status.Code send(ScriptedCluster cluster, AppendEntriesRequestProto append) {
    return outcome(cluster, append).getCode();
  }

  private static String refusal(ScriptedCluster cluster, AppendEntriesRequestProto append) {
    return String.valueOf(outcome(cluster, append).getDescription());
  }

  private static Status outcome(ScriptedCluster cluster, AppendEntriesRequestProto append) {
    return exchange(cluster, append)
        .handle((reply, failure) -> failure == null ? Status.OK : Status.fromThrowable(failure))
        .join();
  }

  /** Sends n3 an append in the name of n1. */
  private static CompletableFuture<AppendEntriesReplyProto> exchange(
      ScriptedCluster cluster, AppendEntriesRequestProto append) {
    return cluster.exchange("n1", "n3", RaftServerProtocolServiceStub::appendEntries, append);
  }

  private static Status.Code preVote(ScriptedCluster cluster, String from, String to) {
    ManagedChannel channel = cluster.files().connect(from, to);
    try {
      return preVote(cluster, channel, from, to);
    } finally {
      channel.shutdownNow();
    }
  }

  private static Status.Code preVote(
      ScriptedCluster cluster, ManagedChannel channel, String from, String to) {
    try {
      RaftServerProtocolServiceGrpc.newBlockingStub(channel)
          .requestVote(request(cluster, from, to, 0, true));
      return Status.Code.OK;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode();
    }
  }

  /** Asks n3. */
  private static long incarnation(ScriptedCluster cluster) {
    ManagedChannel channel = cluster.files().connect("n1", "n3");
    try {
      var stub = RaftServerProtocolServiceGrpc.newBlockingStub(channel);
      return VoteMessages.decode(stub.requestVote(request(cluster, "n1", "n3", 0, true)))
          .incarnation();
    } finally {
      channel.shutdownNow();
    }
  }

  /** Asks n3. */
  private static String vote(ScriptedCluster cluster, String candidate, long term) {
    ManagedChannel channel = cluster.files().connect(candidate, "n3");
    try {
      var reply =
          RaftServerProtocolServiceGrpc.newBlockingStub(channel)
              .requestVote(request(cluster, candidate, "n3", term, false));
      return reply.getServerReply().getSuccess() ? "granted" : "denied";
    } catch (StatusRuntimeException e) {
      return VoteMessages.describe(e);
    } finally {
      channel.shutdownNow();
    }
  }

  /** Of a candidate whose log is newer than any other. */
  private static RequestVoteRequestProto request(
      ScriptedCluster cluster, String from, String to, long term, boolean preVote) {
    return VoteMessages.request(
        RaftGroupMemberId.valueOf(
            RaftPeerId.valueOf(from), RatisNode.groupId(cluster.files().settings(from))),
        new PeerId(to),
        term,
        new LogPosition(1000, 1000),
        preVote);
  }
}
