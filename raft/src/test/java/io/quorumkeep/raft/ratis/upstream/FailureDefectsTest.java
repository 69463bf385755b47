// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import static io.quorumkeep.raft.ratis.upstream.Entries.configuration;
import static io.quorumkeep.raft.ratis.upstream.Entries.data;
import static io.quorumkeep.raft.ratis.upstream.ScriptedServer.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a server does, and what it reports, when something fails. */
class FailureDefectsTest {
  private final ScriptedServer n1;

  FailureDefectsTest(@TempDir Path directory) {
    this.n1 = new ScriptedServer(directory, "n1");
  }

  @AfterEach
  void close() throws IOException {
    n1.close();
  }

  /** It should stop, because its state now differs from that of the other replicas. */
  @Test
  void givenApplyWhoseFutureFails_whenMoreIsCommitted_thenTheServerAppliesThatToo()
      throws IOException {
    n1.start(
        new BaseStateMachine() {
          @Override
          public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            return transaction.getLogEntry().getIndex() == 1
                ? CompletableFuture.failedFuture(new IOException("the store failed"))
                : super.applyTransaction(transaction);
          }
        });

    n1.append("n2", 1, 2, configuration(1, 0, "n1 n2 n3"), data(1, 1), data(1, 2));

    await().until(() -> n1.info().getLastAppliedIndex() == 2);
    assertThat(n1.info().isAlive()).isTrue();
  }

  /** The state machine should be told, as it is when an election shuts the division down. */
  @Test
  @Tag("slow")
  void givenApplyThatThrows_whenTheDivisionCloses_thenTheServerRunsOnAndReportsNothing()
      throws IOException {
    try (Gate apply = new Gate()) {
      Throwing stateMachine = startApplying(apply);

      apply.open();

      await().until(() -> !stateMachine.thread().isAlive());
      assertThat(n1.info().getLifeCycleState()).isEqualTo(LifeCycle.State.CLOSED);
      assertThat(n1.server().getLifeCycleState()).isEqualTo(LifeCycle.State.RUNNING);
      assertThat(stateMachine.isToldOfShutdown).isFalse();
    }
  }

  /** The thread that applies entries should end after a failure. It spins instead. */
  @Test
  void givenCloseThatWaitsForAnApply_whenTheApplyThrows_thenTheCloseNeverReturns()
      throws Exception {
    try (Gate apply = new Gate();
        LogLines lines = new LogLines(n1.name())) {
      Throwing stateMachine = startApplying(apply);
      RaftServer.Division division = n1.division();
      Thread closing = new Thread(division::close, n1.name() + "-close");
      closing.start();
      await().until(() -> lines.contains("set stopIndex"));

      apply.open();

      await().until(() -> lines.contains("caught a Throwable"));
      try {
        await().during(Duration.ofMillis(200)).until(closing::isAlive);
        assertThat(stateMachine.thread().isAlive()).isTrue();
      } finally {
        // Nothing public ends the thread, and it would occupy a CPU until the JVM exits.
        call(call(call(division, "getState"), "getStateMachineUpdater"), "stop");
      }
      await().until(() -> !closing.isAlive());
    }
  }

  /** A client should be able to tell a write that was refused from one that may take effect. */
  @Test
  void givenWriteThatTheNextLeaderCommits_whenTheOldOneAnswers_thenItLooksLikeARefusedWrite()
      throws IOException {
    n1.start();
    n1.lead("n1 n2 n3");
    n1.peers.down.addAll(List.of("n2", "n3"));
    CompletableFuture<RaftClientReply> appended = n1.write();
    await().until(() -> n1.log().getFlushIndex() == 2);

    n1.append("n2", 3, 3, configuration(3, 3, "n1 n2 n3"));
    RaftClientReply refused = n1.replyTo(n1.write());

    assertThat(n1.log().getLastCommittedIndex()).isEqualTo(3);
    assertThat(n1.log().get(2).hasStateMachineLogEntry()).isTrue();
    assertThat(n1.log().getNextIndex()).isEqualTo(4);
    assertThat(refused.getException()).isExactlyInstanceOf(NotLeaderException.class);
    assertThat(n1.replyTo(appended).getException()).isExactlyInstanceOf(NotLeaderException.class);
    assertThat(n1.replyTo(appended).getLogIndex()).isEqualTo(refused.getLogIndex());
  }

  private Throwing startApplying(Gate apply) throws IOException {
    Throwing stateMachine = new Throwing(apply);
    n1.start(stateMachine);
    n1.append("n2", 1, 1, configuration(1, 0, "n1 n2 n3"), data(1, 1));
    await().until(apply::isReached);
    return stateMachine;
  }

  private static Object call(Object target, String name) throws ReflectiveOperationException {
    Method method = target.getClass().getDeclaredMethod(name);
    method.setAccessible(true);
    return method.invoke(target);
  }

  /** Throws when it applies an entry, after it has passed a gate. */
  private static final class Throwing extends BaseStateMachine {
    private final Gate gate;
    private volatile @Nullable Thread thread;
    private volatile boolean isToldOfShutdown;

    Throwing(Gate gate) {
      this.gate = gate;
    }

    Thread thread() {
      return Objects.requireNonNull(thread);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      thread = Thread.currentThread();
      gate.pass();
      throw new IllegalStateException("the store failed");
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServers) {
      isToldOfShutdown = true;
    }
  }
}
