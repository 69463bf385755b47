// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.unseal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.crypto.MaterialWrapper;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.keys.material.Materials;
import io.quorumkeep.node.keys.seal.EpochVault;
import io.quorumkeep.node.keys.seal.NoEpochs;
import io.quorumkeep.node.runtime.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class SealOrdersTest {
  private static final ClusterSeal SEALED = new ClusterSeal(7, true, Instant.EPOCH);

  private final EpochVault vault = new EpochVault(new NoEpochs(), new SystemEntropy());
  private final Materials materials =
      new Materials(
          new MaterialWrapper(vault.secrets(), new SystemEntropy()),
          vault.secrets(),
          () -> "",
          ErasureState::start,
          label -> true);
  private final AtomicReference<ClusterSeal> seal = new AtomicReference<>(ClusterSeal.NEVER);
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final SealOrders orders =
      new SealOrders(
          new SealOrders.Parts("n1", vault, new ByHand(), materials, seal::get, () -> {}));

  @Test
  void givenOutcomeThatIsKnownBeforeItIsCarriedOut_whenConfirmed_thenItWaits() {
    seal.set(SEALED);
    CompletableFuture<SealOrders.Report> report = orders.confirm();
    runOnce();
    assertThat(report).isNotDone();

    orders.look();
    runOnce();

    assertThat(report.join().done()).isEqualTo(List.of("n1"));
    assertThat(vault.lock().seal()).isEqualTo(7);
  }

  @Test
  void givenAnswerWithAnOpenKey_whenSealed_thenItIsConfirmedAfterThatAnswer() {
    seal.set(SEALED);
    orders.look();

    CompletableFuture<SealOrders.Report> report =
        materials.use(
            () -> {
              CompletableFuture<SealOrders.Report> asked = orders.confirm();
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
