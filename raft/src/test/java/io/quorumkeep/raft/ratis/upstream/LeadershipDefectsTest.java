// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import static io.quorumkeep.raft.ratis.upstream.Entries.configuration;
import static io.quorumkeep.raft.ratis.upstream.ScriptedServer.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a leader gives up its role. */
class LeadershipDefectsTest {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(300);

  private final ScriptedServer n1;

  LeadershipDefectsTest(@TempDir Path directory) {
    this.n1 = new ScriptedServer(directory, "n1");
  }

  @AfterEach
  void close() throws IOException {
    n1.close();
  }

  /** It should step down after one election timeout, as an idle leader does. */
  @Test
  @Tag("slow")
  void givenLeaderThatKeepsGettingWrites_whenItLosesTheMajority_thenItLeadsUntilTheyStop()
      throws IOException {
    n1.electionTimeout(ELECTION_TIMEOUT);
    // Otherwise the limit could end the writes before the test does.
    n1.properties.set("raft.server.write.element-limit", "100000");
    n1.start();
    n1.append("n2", 1, 0, configuration(1, 0, "n1 n2 n3"));

    await().until(this::leadsAloneAfterAWrite);

    await().until(() -> !n1.info().isLeader());
  }

  /** It should ask again, or give up at the refusal. */
  @Test
  void givenSuccessorThatDeclines_whenHeartbeatsGoOn_thenItIsNotAskedAgainAndWritesAreRefused()
      throws IOException {
    n1.start();
    n1.lead("n1 n2 n3");
    n1.replicateUntil(() -> n1.peers.appenderOf("n2").getFollower().getMatchIndex() == 1);
    exchangeHeartbeats("n2");

    CompletableFuture<RaftClientReply> transfer = n1.transferLeadership("n2");
    await().until(() -> n1.peers.takeOverRequests.get() > 0);
    exchangeHeartbeats("n2");

    assertThat(n1.peers.takeOverRequests).hasValue(1);
    assertThat(transfer).isNotDone();
    assertThat(n1.replyTo(n1.write()).getException())
        .isInstanceOf(LeaderSteppingDownException.class);
  }

  /** Every failure should end the transfer. This one leaves no timer that would. */
  @Test
  void givenSenderThatIsBeingReplaced_whenATransferFailsOnThat_thenWritesStayRefused()
      throws IOException {
    n1.start();
    n1.lead("n1 n2 n3");
    LogAppender sender = n1.peers.appenderOf("n2");
    try (Gate replacement = new Gate()) {
      n1.peers.beforeNewAppender = replacement::pass;
      // Ratis does this itself when a sender fails.
      Thread restart = new Thread(() -> sender.getLeaderState().restart(sender));
      restart.start();
      await().until(replacement::isReached);

      assertThatThrownBy(() -> n1.replyTo(n1.transferLeadership("n2")))
          .hasRootCauseInstanceOf(NullPointerException.class);

      replacement.open();
      await().until(() -> !restart.isAlive());
    }
    assertThat(n1.info().isLeaderReady()).isTrue();
    assertThat(n1.replyTo(n1.write()).getException())
        .isInstanceOf(LeaderSteppingDownException.class);
  }

  /** The second callback should wait for the first, or a follower believes that it leads. */
  @Test
  void givenSlowCallbackThatTheLeaderIsReady_whenItStepsDown_thenTheLaterCallbackOvertakesIt()
      throws IOException {
    List<String> callbacks = new CopyOnWriteArrayList<>();
    try (Gate ready = new Gate()) {
      n1.start(
          new BaseStateMachine() {
            @Override
            public void notifyLeaderReady() {
              ready.pass();
              callbacks.add("ready");
            }

            @Override
            public void notifyNotLeader(Collection<TransactionContext> pending) {
              callbacks.add("not the leader");
            }
          });
      n1.lead("n1 n2 n3");
      await().until(ready::isReached);

      n1.append("n2", 3, 1);
    }

    await().until(() -> callbacks.size() == 2);
    assertThat(callbacks).containsExactly("not the leader", "ready");
  }

  /**
   * Cuts the leader off and gives it a write. If the machine pauses for so long that the leader is
   * idle and steps down, this lets it be elected again.
   */
  private boolean leadsAloneAfterAWrite() throws IOException {
    if (!n1.info().isLeaderReady()) {
      n1.peers.down.clear();
      return false;
    }
    n1.peers.down.addAll(List.of("n2", "n3"));
    CompletableFuture<RaftClientReply> write = n1.write();
    long silence =
        Stream.of("n2", "n3")
            .map(peer -> n1.peers.appenderOf(peer).getFollower().getLastRpcResponseTime())
            .mapToLong(response -> response.elapsedTimeMs())
            .min()
            .orElseThrow();
    return silence > 3 * ELECTION_TIMEOUT.toMillis() && n1.info().isLeader() && !write.isDone();
  }

  /** A sender handles the reply to one request before it sends the next. */
  private void exchangeHeartbeats(String peer) {
    int before = n1.peers.appendsTo(peer).size();
    n1.replicateUntil(() -> {
      n1.peers.appenderOf(peer).triggerHeartbeat();
      return n1.peers.appendsTo(peer).size() >= before + 3;
    });
  }
}
