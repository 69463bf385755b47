// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.AppendException;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicatedStateMachine.Role;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.ratis.transport.PeerConnectionWatchdog;
import io.quorumkeep.raft.ratis.transport.SuccessorPreconnect;
import io.quorumkeep.raft.testing.TestCluster;
import io.quorumkeep.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FailureTest {
  @TempDir Path directory;
  private TestCluster cluster;

  @BeforeEach
  void startCluster() {
    cluster = new TestCluster(directory, 3, LogLimits.DEFAULT);
    cluster.startAll();
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  /** Otherwise the cluster would wait, because the other member lacks an entry. */
  @Test
  void givenLeaderThatLostItsFollowers_whenOneWithAnOlderLogIsBack_thenItLeadsAgainSoon() {
    String leader = cluster.awaitLeader();
    List<String> others = Stream.of("n1", "n2", "n3").filter(node -> !node.equals(leader)).toList();
    cluster.propose("for all");
    cluster.stop(others.get(0));
    cluster.propose("for two");
    cluster.stop(others.get(1));
    Awaitility.await()
        .until(() -> {
          List<Role> roles = cluster.stateMachine(leader).roles();
          return roles.lastIndexOf(Role.FOLLOWER) > roles.lastIndexOf(Role.LEADER);
        });

    cluster.start(others.get(0));

    Awaitility.await().until(() -> cluster.node(leader).log().status().isLeader());
  }

  @Test
  void givenMajorityGone_whenTheLeaderProposes_thenWhatItAppendedIsUnknownAndTheRestRefused() {
    String leader = cluster.awaitLeader();
    cluster.propose("before");
    List<String> others = Stream.of("n1", "n2", "n3").filter(node -> !node.equals(leader)).toList();
    List<Throwable> failures = new CopyOnWriteArrayList<>();

    CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> cluster.stop(others));
    Awaitility.await()
        .pollInterval(Duration.ofMillis(20))
        .until(() -> {
          CompletableFuture<LogPosition> unused =
              cluster
                  .node(leader)
                  .log()
                  .propose(ByteString.copyFromUtf8("alone"))
                  .whenComplete((position, failure) -> {
                    if (failure != null) {
                      failures.add(failure);
                    }
                  });
          List<Role> roles = cluster.stateMachine(leader).roles();
          return roles.lastIndexOf(Role.FOLLOWER) > roles.lastIndexOf(Role.LEADER);
        });
    stopped.join();
    CompletableFuture<LogPosition> tooLate =
        cluster.node(leader).log().propose(ByteString.copyFromUtf8("too late"));

    // The last of them may have come when the leader had stepped down already.
    Awaitility.await()
        .untilAsserted(() ->
            assertThat(failures)
                .extracting(failure -> ((AppendException) failure).outcome())
                .contains(AppendException.Outcome.UNKNOWN));
    assertThat(tooLate)
        .failsWithin(Patience.LIMIT)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            AppendException.class,
            e -> assertThat(e.outcome()).isEqualTo(AppendException.Outcome.NOT_PROPOSED));
  }

  @Test
  void givenStoppedLeader_whenAnotherTakesOver_thenItIsToldThatItLeadsAndProposes() {
    String first = cluster.awaitLeader();
    cluster.propose("by the first leader");

    cluster.stop(first);
    long started = System.nanoTime();
    LogPosition position = cluster.propose("by the second leader");
    System.err.printf(
        Locale.ROOT,
        "leader stopped, next success after %d ms%n",
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started));

    String second = cluster.awaitLeader();
    assertThat(second).isNotEqualTo(first);
    assertThat(position.term()).isPositive();
    assertThat(cluster.stateMachine(second).roles())
        .startsWith(Role.FOLLOWER)
        .endsWith(Role.LEADER);
  }

  @Test
  void givenNodeWhoseApplyHangs_whenItIsElected_thenAnotherLeadsSoon() {
    String leader = cluster.awaitLeader();
    String hanging = cluster.aFollower();
    cluster.stateMachine(hanging).hangOn(ByteString.copyFromUtf8("long"));
    cluster.propose("long");
    cluster
        .node(leader)
        .transferLeadership(new PeerId(hanging), Duration.ofSeconds(5))
        .exceptionally(failure -> null)
        .join();

    LogPosition position;
    try {
      // It may be elected again a few times, for none knows better.
      Awaitility.await().until(() -> leads("n1", "n2", "n3"));
      position = cluster.propose("after");
    } finally {
      cluster.stateMachine(hanging).hangOn(null);
    }

    cluster.awaitApplied(hanging, position);
    assertThat(cluster.stateMachine(hanging).roles()).doesNotContain(Role.LEADER);
    assertThat(cluster.halts()).isEmpty();
  }

  private boolean leads(String... nodes) {
    return Stream.of(nodes).anyMatch(node -> cluster.node(node).log().status().isLeader());
  }

  @Test
  void givenLeader_whenItHandsOverToAnybody_thenAnotherLeads() {
    String first = cluster.awaitLeader();
    cluster.propose("by the first leader");

    cluster.persist(
        () -> !cluster.awaitLeader().equals(first),
        leader -> leader.transferLeadership(null, TestCluster.ATTEMPT));

    assertThat(cluster.awaitLeader()).isNotEqualTo(first);
  }

  @Test
  void givenFollower_whenItIsToSucceed_thenItConnectsToTheMembersFirst() throws Exception {
    String leader = cluster.awaitLeader();
    String successor = cluster.aFollower();
    RaftServer server = ((RatisNode) cluster.node(successor)).division().getRaftServer();
    List<ManagedChannel> channels =
        PeerConnectionWatchdog.channels(
            (RaftServerRpcWithProxy<?, ?>) server.getServerRpc(), RaftPeerId.valueOf(leader));

    SuccessorPreconnect.request(cluster.node(leader).channel(), new PeerId(successor)).join();

    Awaitility.await()
        .until(() ->
            channels.stream().allMatch(one -> one.getState(false) == ConnectivityState.READY));
  }

  @Test
  void givenSuccessorThatIsDown_whenTheLeaderTriesToHandOver_thenEntriesDoNotWaitForThat() {
    String down = cluster.aFollower();
    cluster.stop(down);
    var unused =
        cluster
            .node(cluster.awaitLeader())
            .transferLeadership(new PeerId(down), TestCluster.TIMEOUT.multipliedBy(2));

    LogPosition position = cluster.propose("meanwhile");

    cluster.awaitApplied(cluster.aFollower(), position);
  }

  @Test
  void givenFailingApply_whenTheEntryIsCommitted_thenTheNodeHaltsOnceAndAppliesNothingMore() {
    ByteString poison = ByteString.copyFromUtf8("poison");
    String follower = cluster.aFollower();
    cluster.stateMachine(follower).failOn(poison);
    cluster.propose("before");

    cluster.propose("poison");
    cluster.propose("after");

    Awaitility.await().untilAsserted(() -> assertThat(cluster.halts()).hasSize(1));
    assertThat(cluster.halts().get(0)).startsWith(follower + " applying the entry at");
    assertThat(cluster.stateMachine(follower).entries())
        .containsExactly(ByteString.copyFromUtf8("before"));
  }

  @Test
  void givenMemberThatIsClosing_whenItsLastApplyFails_thenItStillCloses() {
    ByteString poison = ByteString.copyFromUtf8("poison");
    String follower = cluster.aFollower();
    RatisNode node = (RatisNode) cluster.node(follower);
    cluster.stateMachine(follower).hangOn(poison);
    cluster.stateMachine(follower).failOn(poison);
    long index = cluster.propose("poison").index();
    Awaitility.await().until(() -> node.division().getRaftLog().getLastCommittedIndex() >= index);
    Thread closing = new Thread(node::close);
    closing.setDaemon(true);
    closing.start();
    Awaitility.await().until(() -> isAnyThreadIn("stopAndJoin"));

    cluster.stateMachine(follower).hangOn(null);

    Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> !closing.isAlive());
  }

  private static boolean isAnyThreadIn(String method) {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame -> frame.getMethodName().equals(method));
  }

  /** Ratis does so after an exception in one of its threads. */
  @Test
  void givenRunningMember_whenRatisClosesItsPartOfTheLog_thenItSaysSoAndHaltsOnce() {
    String follower = cluster.aFollower();
    RatisNode node = (RatisNode) cluster.node(follower);
    assertThat(node.problem()).isEmpty();

    node.division().close();

    assertThat(node.problem().orElseThrow()).contains("restart this node");
    Awaitility.await()
        .untilAsserted(() ->
            assertThat(cluster.halts())
                .containsExactly(follower + " being a member of the cluster"));
  }

  @Test
  void givenRunningMember_whenItIsStopped_thenItDoesNotHalt() {
    String follower = cluster.aFollower();
    RatisNode node = (RatisNode) cluster.node(follower);

    cluster.stop(follower);

    assertThat(node.problem()).isEmpty();
    assertThat(cluster.halts()).isEmpty();
  }
}
