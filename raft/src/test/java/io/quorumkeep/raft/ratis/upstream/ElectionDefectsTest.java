// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import static io.quorumkeep.raft.ratis.upstream.Entries.configuration;
import static io.quorumkeep.raft.ratis.upstream.Entries.joint;
import static io.quorumkeep.raft.ratis.upstream.ScriptedServer.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Elections during and after a change of members. Listeners are written in parentheses. */
class ElectionDefectsTest {
  private static final TermIndex NEWER = TermIndex.valueOf(1, 9);

  private final Path directory;
  private final ScriptedServer n1;

  ElectionDefectsTest(@TempDir Path directory) {
    this.directory = directory;
    this.n1 = new ScriptedServer(directory, "n1");
  }

  @AfterEach
  void close() throws IOException {
    n1.close();
  }

  /** The winner should make one sender for n4, and finish the promotion. */
  @Test
  void givenNewVoterThatIsAnOldListener_whenAnElectionIsWon_thenTheWinnerKeepsTheRoleButNeverLeads()
      throws IOException {
    n1.start();
    appendJoint("n1 n2 n3 (n4)", "n1 n2 n3 n4");

    try (LogLines lines = new LogLines(n1.name())) {
      n1.campaign("n2");
      await().until(() -> lines.contains("Found duplicated element n4"));
    }

    assertThat(n1.info().isLeader()).isTrue();
    assertThat(n1.info().getRoleInfoProto().hasLeaderInfo()).isFalse();
    assertThat(n1.log().getLastEntryTermIndex()).isEqualTo(TermIndex.valueOf(1, 1));
    assertThat(n1.replyTo(n1.transferLeadership(null)).getException())
        .isInstanceOf(NotLeaderException.class);
    assertThat(n1.info().isLeader()).isTrue();
  }

  /** The voter may have missed the change that added n4, so only the logs should decide. */
  @Test
  void givenCandidateOutsideTheVotersConfiguration_whenItsLogIsNewer_thenTheVoteIsRefused()
      throws IOException {
    n1.start();
    n1.append("n2", 1, 0, configuration(1, 0, "n1 n2 n3"));

    assertThat(isGranted(n1.vote("n4", 2, NEWER))).isFalse();
    assertThat(isGranted(n1.vote("n3", 2, NEWER))).isTrue();
  }

  /** Its vote counts in the new half, so it should give it. */
  @Test
  void givenListenerThatTheJointEntryMakesAVoter_whenAskedForAVote_thenItRefuses()
      throws IOException {
    startAsListener(ScriptedServer.NEVER);
    n1.append("n2", 1, 0, joint(1, 1, "(n1) n2 n3", "n1 n2 n3"));

    assertRefusesAsListener();
  }

  /** A candidate asks only nodes whose votes count, so a listener that is asked should vote. */
  @Test
  void givenListenerThatMissedItsPromotion_whenAskedForAVote_thenItRefuses() throws IOException {
    startAsListener(ScriptedServer.NEVER);

    assertRefusesAsListener();
  }

  /** It may be the only electable node, so it should campaign. */
  @Test
  void givenListenerThatTheJointEntryMakesAVoter_whenNobodyLeads_thenItNeverCampaigns()
      throws IOException {
    startAsListener(Duration.ofMillis(20));

    n1.append("n2", 1, 0, joint(1, 1, "(n1) n2 n3", "n1 n2 n3"));
    await().until(() -> n1.silenceMillis() > 200);

    assertThat(n1.info().isListener()).isTrue();
    assertThat(n1.peers.voteRequests).isEmpty();
  }

  /**
   * The append waits for the timer thread to end, and holds the lock that this thread waits for. It
   * should release the lock first. Here the timer is made to wake during the append.
   */
  @Test
  void givenListenerWhoseTimerWakesDuringAnAppend_whenThatCompletesItsPromotion_thenItDeadlocks()
      throws Exception {
    startAsListener(Duration.ofMillis(20));
    n1.append("n2", 1, 0, joint(1, 1, "(n1) n2 n3", "n1 n2 n3"));
    Thread timer = n1.threads("FollowerState").get(0);
    FutureTask<Boolean> append = new FutureTask<>(() -> completePromotionWhenBlocked(timer));

    new Thread(append).start();

    try {
      await()
          .during(Duration.ofMillis(200))
          .until(() -> n1.info().isFollower() && waitsForTheLock(timer));
      assertThat(append).isNotDone();
    } finally {
      // Nothing public ends the wait.
      Field stopped = timer.getClass().getDeclaredField("stopped");
      stopped.setAccessible(true);
      ((CompletableFuture<?>) stopped.get(timer)).complete(null);
    }
    assertThat(append).succeedsWithin(ScriptedServer.TIMEOUT);
  }

  /** Only a leader can end this state, but there may be none without this node's vote. */
  @ParameterizedTest
  @CsvSource({"n1 n2 n3, n2 n3", "n2 n3, n1 n2 n3", "(n1) n2 n3, n1 n2 n3"})
  void givenJointEntryWithTheNodeInOneHalf_whenItRestarts_thenItStaysStartingAndAnswersNoVote(
      String before, String after) throws IOException {
    n1.start();
    appendJoint(before, after);

    n1.restart();

    assertThat(n1.info().getLifeCycleState()).isEqualTo(LifeCycle.State.STARTING);
    assertThatThrownBy(() -> n1.preVote("n2", 1, NEWER))
        .isInstanceOf(ServerNotReadyException.class);
    assertThatThrownBy(() -> n1.vote("n2", 2, NEWER)).isInstanceOf(ServerNotReadyException.class);
  }

  /**
   * A pre-vote should change nothing. A candidate that cannot win, and keeps asking, otherwise
   * keeps this node from campaigning.
   */
  @Test
  void givenRunningElectionTimer_whenAPreVoteIsGranted_thenTheTimerIsReset() throws IOException {
    n1.start();
    n1.append("n2", 1, 0, configuration(1, 0, "n1 n2 n3"));
    await().until(() -> n1.silenceMillis() > 50);
    long asked = System.nanoTime();

    assertThat(isGranted(n1.preVote("n2", 1, NEWER))).isTrue();

    long silence = n1.silenceMillis();
    assertThat(silence).isLessThanOrEqualTo(Duration.ofNanos(System.nanoTime() - asked).toMillis());
  }

  /** The old half has no majority without it, so it should run until its removal is committed. */
  @Test
  void givenVoterOnlyInTheOldHalfOfAnUncommittedJointEntry_whenItsTimerExpires_thenItShutsDown()
      throws IOException {
    n1.electionTimeout(Duration.ofMillis(20));
    n1.start();

    appendJoint("n1 n2", "n2");

    await().until(() -> n1.info().getLifeCycleState() == LifeCycle.State.CLOSED);
    assertThat(n1.log().getLastCommittedIndex()).isZero();
    assertThat(n1.peers.voteRequests).isEmpty();
  }

  /** The first entry of a new leader should repeat the joint configuration. */
  @Test
  void givenUncommittedJointEntry_whenALeaderIsElected_thenItAppendsTheNewConfigurationAtOnce()
      throws IOException {
    n1.start();
    appendJoint("n1 n2 n3", "n1 n2 n4");
    n1.peers.onlyVoting.addAll(List.of("n2", "n3", "n4"));

    n1.campaign("n2");
    await().until(() -> n1.log().getNextIndex() == 3);

    assertThat(n1.log().getLastCommittedIndex()).isZero();
    assertThat(n1.log().get(2).getConfigurationEntry().getOldPeersList()).isEmpty();
  }

  /**
   * The same defect loses an acknowledged write. When n4 replaces n3, the majorities {n1, n4} and
   * {n2, n3} have no node in common. The scripted peers do only what real ones would do.
   */
  @Test
  void givenReplacementThatNoOldFollowerHeardOf_whenBothHalvesElect_thenTheyCommitDifferentEntries()
      throws IOException {
    try (ScriptedServer n2 = new ScriptedServer(directory, "n2")) {
      n1.start();
      n2.start();
      n1.lead("n1 n2 n3");
      n2.append("n1", 2, 1, n1.log().get(0), n1.log().get(1));
      n1.peers.down.add("n3");
      n1.peers.onlyVoting.add("n2");
      CompletableFuture<RaftClientReply> change = n1.changeMembers("n1 n2 n4");
      n1.replicateUntil(() -> n1.log().getFlushIndex() == 2);
      var unused = n1.transferLeadership(null);
      assertThat(n1.replyTo(change).getException()).isInstanceOf(NotLeaderException.class);

      // With the vote of n2, n1 wins term 3. It then reaches only n4.
      assertThat(isGranted(n2.vote("n1", 3, n1.log().getLastEntryTermIndex()))).isTrue();
      n1.campaign("n1");
      n1.replicateUntil(n1.info()::isLeaderReady);
      RaftClientReply acknowledged = n1.replyTo(n1.write());
      // With the vote of n3, n2 wins term 4.
      n2.peers.down.add("n1");
      n2.electionTimeout(Duration.ofMillis(200));
      n2.restart();
      n2.replicateUntil(() -> n2.log().getLastCommittedIndex() >= 2);

      assertThat(acknowledged.isSuccess()).isTrue();
      assertThat(n1.log().getLastCommittedIndex()).isGreaterThan(2);
      assertThat(n1.log().getTermIndex(2).getTerm()).isEqualTo(2);
      assertThat(n2.log().getTermIndex(2).getTerm()).isGreaterThan(3);
    }
  }

  /** The leader should stop the sender when it leaves the joint configuration. */
  @Test
  void givenLeaderElectedUnderAJointEntry_whenTheRemovedNodeIsAddedAgain_thenItsOldSenderBlocksIt()
      throws IOException {
    n1.start();
    appendJoint("n1 n2 n3", "n1 n2");
    n1.campaign("n2");
    n1.replicateUntil(n1.info()::isLeaderReady);
    assertThat(n1.division().getRaftConf().getPeer(RaftPeerId.valueOf("n3"))).isNull();
    assertThat(n1.peers.appenderOf("n3").isRunning()).isTrue();

    assertThatThrownBy(() -> n1.replyTo(n1.changeMembers("n1 n2 n3")))
        .hasMessageContaining("Found duplicated element n3");

    // The failed request stays pending, so this leader can make no other change either.
    assertThatThrownBy(() -> n1.replyTo(n1.changeMembers("n1 n2 n4")))
        .hasRootCauseInstanceOf(IllegalStateException.class)
        .hasStackTraceContaining("addConfRequest");
  }

  /** It should step down once the new configuration is committed. */
  @Test
  void givenLeader_whenItMakesItselfAListener_thenItKeepsLeading() throws IOException {
    n1.start();
    n1.lead("n1 n2 n3");

    assertThat(n1.replyTo(n1.changeMembers("(n1) n2 n3")).isSuccess()).isTrue();

    assertThat(n1.division().getRaftConf().getPeer(RaftPeerId.valueOf("n1"))).isNull();
    assertThat(n1.replyTo(n1.write()).isSuccess()).isTrue();
    assertThat(n1.info().isLeaderReady()).isTrue();
  }

  /** Only the entry before the joint one is committed. */
  private void appendJoint(String before, String after) throws IOException {
    n1.append("n2", 1, 0, configuration(1, 0, before), joint(1, 1, before, after));
  }

  /** Ratis gives a node the role of a listener only when it starts. */
  private void startAsListener(Duration electionTimeout) throws IOException {
    n1.start();
    n1.append("n2", 1, 0, configuration(1, 0, "(n1) n2 n3"));
    Thread firstTimer = n1.threads("FollowerState").get(0);
    n1.electionTimeout(electionTimeout);
    n1.restart();
    await().until(() -> !firstTimer.isAlive());
    assertThat(n1.info().isListener()).isTrue();
  }

  /** Ratis takes the same lock for an append, so this only holds it for longer. */
  private boolean completePromotionWhenBlocked(Thread timer) throws IOException {
    synchronized (n1.division()) {
      await().until(() -> waitsForTheLock(timer));
      n1.append("n2", 1, 1, configuration(1, 2, "n1 n2 n3"));
      return true;
    }
  }

  /** The class of the timer takes no other lock. */
  private static boolean waitsForTheLock(Thread timer) {
    return timer.getState() == Thread.State.BLOCKED
        && Arrays.stream(timer.getStackTrace())
            .limit(1)
            .anyMatch(frame -> frame.getClassName().equals(timer.getClass().getName()));
  }

  private void assertRefusesAsListener() throws IOException {
    assertThat(isGranted(n1.preVote("n2", 1, NEWER))).isFalse();
    assertThatThrownBy(() -> n1.vote("n2", 2, NEWER))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("Unexpected role LISTENER");
  }

  private static boolean isGranted(RequestVoteReplyProto reply) {
    return reply.getServerReply().getSuccess();
  }
}
