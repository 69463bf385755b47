// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.unseal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.crypto.KeyMaterialWrapper;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.seal.EmptyEpochStore;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.runtime.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class SealCoordinatorTest {
  private static final ClusterSeal SEALED = new ClusterSeal(7, true, Instant.EPOCH);

  private final EpochKeyring keyring = new EpochKeyring(new EmptyEpochStore(), new SystemEntropy());
  private final KeyMaterialService materials =
      new KeyMaterialService(
          new KeyMaterialWrapper(keyring.secrets(), new SystemEntropy()),
          keyring.secrets(),
          () -> "",
          ErasureState::start,
          label -> true);
  private final AtomicReference<ClusterSeal> seal = new AtomicReference<>(ClusterSeal.NEVER);
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final SealCoordinator orders =
      new SealCoordinator(
          new SealCoordinator.Dependencies(
              "n1", keyring, new ByHand(), materials, seal::get, () -> {}));

  @Test
  void givenOutcomeThatIsKnownBeforeItIsCarriedOut_whenConfirmed_thenItWaits() {
    seal.set(SEALED);
    CompletableFuture<SealCoordinator.Report> report = orders.confirm();
    runOnce();
    assertThat(report).isNotDone();

    orders.poll();
    runOnce();

    assertThat(report.join().done()).isEqualTo(List.of("n1"));
    assertThat(keyring.lock().seal()).isEqualTo(7);
  }

  @Test
  void givenAnswerWithAnOpenKey_whenSealed_thenItIsConfirmedAfterThatAnswer() {
    seal.set(SEALED);
    orders.poll();

    CompletableFuture<SealCoordinator.Report> report =
        materials.use(() -> {
          CompletableFuture<SealCoordinator.Report> asked = orders.confirm();
          runOnce();
          assertThat(asked).isNotDone();
          return asked;
        });

    assertThat(report.join().unconfirmed()).isEmpty();
  }

  /** Runs what waits now, and not what that leaves behind. */
  private void runOnce() {
    for (int left = tasks.size(); left > 0; left--) {
      tasks.remove().run();
    }
  }

  private final class ByHand implements Scheduler {
    @Override
    public void execute(Runnable task) {
      tasks.add(task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
      tasks.add(task);
    }
  }
}
