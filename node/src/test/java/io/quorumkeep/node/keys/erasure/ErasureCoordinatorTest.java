// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.erasure;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.KeyMaterialWrapper;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.seal.EmptyEpochStore;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.commit.BatchObserver;
import io.quorumkeep.node.state.commit.BatchSettings;
import io.quorumkeep.node.state.commit.GroupCommit;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ErasureCoordinatorTest {
  private static final PeerId SELF = new PeerId("n1");

  private final ManualScheduler scheduler = new ManualScheduler();
  private final SystemEntropy entropy = new SystemEntropy();
  private int polls;

  @Test
  void givenFailureInOneTick_whenTimePasses_thenTheNextTickComesAllTheSame() {
    ErasureCoordinator coordinator =
        coordinator(
            new EpochKeyring(new EmptyEpochStore(), entropy), ClusterFacts.none(), this::epochs);
    coordinator.start(new NoLog(), (peer, method, request, timeout) -> new CompletableFuture<>());

    assertThatThrownBy(() -> scheduler.runFor(Duration.ZERO))
        .hasMessage("the store cannot be read");
    scheduler.runFor(Duration.ofSeconds(10));

    assertThat(polls).isGreaterThan(1);
  }

  @Test
  void givenSecretsThatCannotBeStored_whenAMinutePasses_thenTheTokenIsAskedFewTimes() {
    String cluster = new UUID(0, 1).toString();
    AtomicInteger attempts = new AtomicInteger();
    EpochKeyring keyring =
        new EpochKeyring(
            new EmptyEpochStore() {
              @Override
              public void store(String clusterId, EpochSecrets secrets) {
                if (attempts.getAndIncrement() > 0) {
                  throw new EpochFileException("cannot reach the token");
                }
              }
            },
            entropy);
    keyring.createFirst(cluster);
    String fingerprint = requireNonNull(keyring.fingerprint(EpochSecrets.CANDIDATE));
    ErasureState state = ErasureState.start().founded(fingerprint);
    coordinator(keyring, facts(cluster), () -> state)
        .start(new NoLog(), (peer, method, request, timeout) -> new CompletableFuture<>());

    scheduler.runFor(Duration.ofMinutes(1));

    assertThat(attempts).hasValueBetween(3, 8);
  }

  private static ClusterFacts facts(String cluster) {
    ClusterFacts none = ClusterFacts.none();
    return new ClusterFacts(
        cluster,
        none.logTime(),
        none.appliedTerm(),
        none.appliedIndex(),
        none.auditHead(),
        none.publishedSequence(),
        none.requestClock());
  }

  /** The first look at the state of the epochs fails. */
  private ErasureState epochs() {
    if (polls++ == 0) {
      throw new IllegalStateException("the store cannot be read");
    }
    return ErasureState.start();
  }

  private ErasureCoordinator coordinator(
      EpochKeyring keyring, ClusterFacts facts, Supplier<ErasureState> epochs) {
    GroupCommit commit =
        new GroupCommit(
            SELF.value(),
            1,
            new BatchSettings(1, 1 << 20, 1, 1, Duration.ofSeconds(1)),
            scheduler,
            Runnable::run,
            scheduler,
            () -> 0,
            () -> null,
            BatchObserver.NONE);
    return new ErasureCoordinator(
        new ErasureCoordinator.Identity(SELF, () -> List.of(SELF), false),
        new ErasureDependencies(
            scheduler,
            scheduler,
            new InMemoryKeyValueStore(),
            keyring,
            new KeyMaterialService(
                new KeyMaterialWrapper(keyring.secrets(), entropy),
                keyring.secrets(),
                () -> "",
                epochs,
                label -> true),
            new InternalCommands(
                RequestSubmitter.ofSelf(commit, scheduler, Duration.ofSeconds(1)),
                new Principal("spiffe://test/node/n1"),
                entropy),
            () -> new CompletableFuture<>(),
            () -> facts,
            epochs,
            () -> 0,
            () -> null,
            () -> true));
  }

  private static final class NoLog implements ReplicatedLog {
    @Override
    public CompletableFuture<LogPosition> propose(ByteString entry) {
      return new CompletableFuture<>();
    }

    @Override
    public void announceCommit() {}

    @Override
    public RaftStatus status() {
      return new RaftStatus(SELF, null, 0, 0, 0, List.of());
    }
  }
}
