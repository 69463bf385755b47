// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class MembershipTest {
  private static final Duration TIMEOUT = TestCluster.TIMEOUT;

  private static final int STATE_BYTES = 32 << 20;

  @TempDir private Path directory;

  @Test
  void givenOneMember_whenTwoComeInAndVote_thenTheFirstCanLeave() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 3)) {
      cluster.start("n1");
      cluster.propose("before");

      comeIn(cluster, "n2");
      comeIn(cluster, "n3");
      assertThat(members(cluster)).containsExactly("n1 votes", "n2 listens", "n3 listens");
      vote(cluster, "n2");
      vote(cluster, "n3");
      LogPosition all = cluster.propose("with all");
      cluster.awaitApplied("n2", all);
      cluster.awaitApplied("n3", all);
      assertThat(texts(cluster, "n3")).contains("before", "with all");

      cluster.lead("n2");
      change(cluster, without(cluster, "n1"));
      cluster.stop("n1");
      LogPosition last = cluster.propose("without the first");
      cluster.awaitApplied("n2", last);
      cluster.awaitApplied("n3", last);
      assertThat(members(cluster)).containsExactly("n2 votes", "n3 votes");
    }
  }

  @Test
  @Tag("tools")
  void givenPromotionThatStillNeedsAnEarlierVoter_whenAsked_thenItsVoterIsNotSettled() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 3)) {
      // The leader must take the change before it misses its majority.
      cluster.electSlowly();
      cluster.link("n2");
      RaftNode first = cluster.start("n1");
      comeIn(cluster, "n2");
      comeIn(cluster, "n3");
      Peer second = cluster.peer("n2");
      vote(cluster, "n2");
      Awaitility.await().until(() -> first.log().status().isSettledVoter(second));
      cluster.awaitApplied("n2", cluster.propose("two vote"));
      List<Peer> before = known(cluster);

      cluster.cut("n2");
      var unused = first.changeMembers(before, cluster.peers(), TIMEOUT);

      Awaitility.await().until(() -> first.log().status().members().equals(cluster.peers()));
      assertThat(cluster.peers())
          .filteredOn(first.log().status()::isSettledVoter)
          .containsExactly(cluster.peer("n1"), second);
    }
  }

  @Test
  void givenMemberThatHasJustGotItsVote_whenTheLeaderHandsOver_thenItLeads() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      RaftNode first = cluster.start("n1");
      comeIn(cluster, "n2");
      cluster.awaitApplied("n2", cluster.propose("before"));
      Awaitility.await().until(() -> !Files.exists(cluster.directory("n2").resolve("new-disk")));

      first.changeMembers(known(cluster), cluster.peers(), TIMEOUT).join();
      first.transferLeadership(cluster.peer("n2").id(), TIMEOUT).join();

      assertThat(first.log().status().leader()).isEqualTo(cluster.peer("n2").id());
    }
  }

  @Test
  void givenMemberThatCameIn_whenItRestarts_thenItIsStillOne() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      cluster.start("n1");
      comeIn(cluster, "n2");

      cluster.stop("n2");
      LogPosition missed = cluster.propose("missed");
      cluster.start("n2");

      cluster.awaitApplied("n2", missed);
      assertThat(members(cluster)).containsExactly("n1 votes", "n2 listens");
    }
  }

  @Test
  void givenStranger_whenNobodyTakesItIn_thenItNeitherVotesNorLeads() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      RaftNode stranger = cluster.start("n2");
      cluster.start("n1");
      cluster.propose("alone");

      assertThat(stranger.log().status().leader()).isNull();
      assertThat(cluster.stateMachine("n2").entries()).isEmpty();
    }
  }

  /** So it is when the initial members in its settings are not those that formed the cluster. */
  @Test
  @Tag("tools")
  void givenInvitedNodeThatAsksForVotes_whenItIsAddedLater_thenItStillRuns() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 3)) {
      cluster.start("n1").introduce(cluster.peers());
      comeIn(cluster, "n3");
      change(cluster, without(cluster, "n3"));
      cluster.stop("n3");
      // A silent initial member delays the news that the cluster exists.
      cluster.link("n3");
      cluster.cut("n3");
      cluster.node("n1").introduce(cluster.peers());
      cluster.listAllAsInitial();

      RaftNode invited = cluster.start("n2");
      Awaitility.await()
          .during(Duration.ofSeconds(2))
          .until(() -> invited.log().status().leader() == null);
      change(cluster, List.of(cluster.peer("n1"), as(cluster.peer("n2"), false)));

      cluster.awaitApplied("n2", cluster.propose("with the invited node"));
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void givenChangeThatRestsOnOtherMembers_whenAsked_thenRefused() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      cluster.start("n1");
      cluster.awaitLeader();
      List<Peer> wrong = List.of(cluster.peer("n2"));

      assertThatThrownBy(
              () -> cluster.node("n1").changeMembers(wrong, cluster.peers(), TIMEOUT).join())
          .isInstanceOf(CompletionException.class);
      assertThat(members(cluster)).containsExactly("n1 votes");
    }
  }

  @Test
  void givenTwoOfThreeDisksLost_whenStarted_thenTheyElectNobodyUntilTheyAreBack()
      throws IOException {
    try (TestCluster cluster = new TestCluster(directory, 3, LogLimits.DEFAULT)) {
      cluster.startAll();
      LogPosition last = cluster.propose("acknowledged");
      for (Peer peer : cluster.peers()) {
        cluster.awaitApplied(peer.id().value(), last);
      }
      cluster.stop(List.of("n1", "n2", "n3"));
      loseDisk(cluster, "n1");
      loseDisk(cluster, "n2");

      cluster.startAll();

      Awaitility.await()
          .during(Duration.ofSeconds(3))
          .until(() ->
              cluster.peers().stream()
                  .noneMatch(peer -> cluster.node(peer.id().value()).log().status().isLeader()));
    }
  }

  @Test
  void givenOneLostDisk_whenStarted_thenItGetsEverythingAndVotesAgain() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, 3, LogLimits.DEFAULT)) {
      cluster.startAll();
      cluster.awaitApplied("n1", cluster.propose("before"));
      cluster.stop("n1");
      loseDisk(cluster, "n1");

      cluster.start("n1");
      cluster.awaitApplied("n1", cluster.propose("after"));
      assertThat(texts(cluster, "n1")).containsExactly("before", "after");
      Awaitility.await().until(() -> !Files.exists(cluster.directory("n1").resolve("new-disk")));

      cluster.stop("n2");
      cluster.awaitApplied("n1", cluster.propose("with its vote"));
    }
  }

  @Test
  void givenMemberAtAnotherAddress_whenTheLeaderIsTold_thenItGetsTheLogThere() {
    try (TestCluster cluster = new TestCluster(directory, 3, LogLimits.DEFAULT)) {
      cluster.startAll();
      String follower = cluster.aFollower();
      cluster.stop(follower);
      Peer moved = cluster.move(follower);
      cluster.start(follower);

      change(
          cluster,
          known(cluster).stream()
              .map(peer -> peer.id().equals(moved.id()) ? moved : peer)
              .toList());

      cluster.awaitApplied(follower, cluster.propose("at the new address"));
    }
  }

  @Test
  void givenMemberThatMoved_whenAnotherComesInLaterAndLeads_thenItKnowsThePresentAddress() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 3)) {
      cluster.start("n1");
      comeIn(cluster, "n2");
      cluster.stop("n2");
      Peer moved = as(cluster.move("n2"), false);
      cluster.start("n2");
      change(cluster, List.of(known(cluster).get(0), moved));
      comeIn(cluster, "n3");
      vote(cluster, "n3");

      cluster.lead("n3");

      cluster.awaitApplied("n2", cluster.propose("from the new leader"));
    }
  }

  @Test
  void givenOneOfTwoVotersMoved_whenOnlyTheOtherCanLead_thenItMayBeToldTheAddress() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      cluster.start("n1");
      comeIn(cluster, "n2");
      vote(cluster, "n2");
      cluster.lead("n1");
      cluster.stop("n2");
      // It is in the log of the first alone, so the second cannot be elected.
      var unused = cluster.node("n1").log().propose(ByteString.copyFromUtf8("not acknowledged"));
      Peer moved = cluster.move("n2");
      cluster.start("n2");

      cluster.node("n1").moved(moved.id(), moved.peerAddress());

      cluster.awaitApplied("n2", cluster.propose("with both"));
    }
  }

  @Test
  void givenMemberThatLeft_whenItComesInAgainAtAnotherAddress_thenItGetsTheLogThere()
      throws IOException {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      cluster.start("n1");
      comeIn(cluster, "n2");
      change(cluster, without(cluster, "n2"));
      cluster.stop("n2");
      loseDisk(cluster, "n2");
      var unused = cluster.move("n2");

      comeIn(cluster, "n2");

      assertThat(members(cluster)).containsExactly("n1 votes", "n2 listens");
    }
  }

  /** So it is if the time for coming in is up while it reads the snapshot that it has got. */
  @Test
  @Tag("tools")
  void givenNodeThatHasTheState_whenItComesInAgain_thenItIsNotSentAllAgain() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      cluster.link("n2");
      cluster.start("n1");
      cluster.propose("before");
      cluster.stateMachine("n1").ballast(STATE_BYTES);
      cluster.node("n1").snapshot(TIMEOUT).join();
      comeIn(cluster, "n2");
      change(cluster, without(cluster, "n2"));
      long before = cluster.passedBytes("n2");
      assertThat(before).isGreaterThan(STATE_BYTES);

      change(cluster, List.of(known(cluster).get(0), as(cluster.peer("n2"), false)));

      assertThat(cluster.passedBytes("n2") - before).isLessThan(STATE_BYTES / 2);
    }
  }

  @Test
  void givenNodeThatGotTheWholeLogInAChangeThatFailed_whenItComesInAgain_thenItIsAMember() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 3)) {
      cluster.start("n1").introduce(cluster.peers());
      cluster.start("n2").introduce(cluster.peers());
      LogPosition last = cluster.propose("before");
      List<Peer> withOneThatIsDown =
          List.of(cluster.peer("n1"), as(cluster.peer("n2"), false), as(cluster.peer("n3"), false));
      cluster.persist(
          () -> cluster.stateMachine("n2").applied().index() >= last.index(),
          leader -> leader.changeMembers(known(cluster), withOneThatIsDown, TestCluster.ATTEMPT));

      change(cluster, withOneThatIsDown.subList(0, 2));

      assertThat(members(cluster)).containsExactly("n1 votes", "n2 listens");
    }
  }

  @Test
  void givenListener_whenTheLeaderIsSilent_thenItKnowsNoLeader() {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      cluster.start("n1");
      comeIn(cluster, "n2");
      assertThat(cluster.node("n2").log().status().leader()).isEqualTo(cluster.peer("n1").id());

      cluster.stop("n1");

      Awaitility.await().until(() -> cluster.node("n2").log().status().leader() == null);
    }
  }

  @Test
  void givenListenerThatOnceVoted_whenNobodyLeadsForAWhile_thenItListensAgain() throws IOException {
    try (TestCluster cluster = TestCluster.growing(directory, 1, 2)) {
      cluster.start("n1");
      comeIn(cluster, "n2");
      vote(cluster, "n2");
      cluster.lead("n1");
      change(cluster, without(cluster, "n2"));
      cluster.stop("n2");
      loseDisk(cluster, "n2");
      comeIn(cluster, "n2");

      cluster.stop("n1");
      Awaitility.await()
          .during(Duration.ofSeconds(3))
          .until(() -> !cluster.node("n2").log().status().isLeader());
      cluster.start("n1");

      cluster.awaitApplied("n2", cluster.propose("after the silence"));
    }
  }

  private static void loseDisk(TestCluster cluster, String name) throws IOException {
    try (Stream<Path> files = Files.walk(cluster.directory(name))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
    cluster.forgetState(name);
  }

  /** A new node gets the log first, and does not count for quorums. */
  private static void comeIn(TestCluster cluster, String name) {
    Peer newcomer = as(cluster.peer(name), false);
    cluster.start(name).introduce(cluster.peers());
    cluster.node(cluster.awaitLeader()).introduce(List.of(newcomer));
    List<Peer> after = new ArrayList<>(known(cluster));
    after.add(newcomer);
    change(cluster, after);
    cluster.awaitApplied(name, cluster.propose("welcome " + name));
  }

  private static void vote(TestCluster cluster, String name) {
    change(
        cluster,
        known(cluster).stream()
            .map(peer -> peer.id().value().equals(name) ? as(peer, true) : peer)
            .toList());
  }

  private static void change(TestCluster cluster, List<Peer> after) {
    cluster.persist(
        () -> Set.copyOf(known(cluster)).equals(Set.copyOf(after)),
        leader -> leader.changeMembers(known(cluster), after, TestCluster.ATTEMPT));
  }

  private static List<Peer> without(TestCluster cluster, String name) {
    return known(cluster).stream().filter(peer -> !peer.id().value().equals(name)).toList();
  }

  private static List<Peer> known(TestCluster cluster) {
    return cluster.node(cluster.awaitLeader()).log().status().members();
  }

  private static List<String> members(TestCluster cluster) {
    return known(cluster).stream()
        .map(peer -> peer.id() + (peer.voter() ? " votes" : " listens"))
        .toList();
  }

  private static List<String> texts(TestCluster cluster, String name) {
    return cluster.stateMachine(name).entries().stream().map(ByteString::toStringUtf8).toList();
  }

  private static Peer as(Peer peer, boolean voter) {
    return new Peer(peer.id(), peer.peerAddress(), peer.clientAddress(), voter);
  }
}
