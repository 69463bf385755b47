// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.UsageBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Uses are counted in memory, and written later. No crash may lose or repeat one. */
@OnCommonCluster
class BudgetIT {
  private static final String KEY = "namespaces/budget/keys/card";
  private static final int BUDGET = 2_000;
  private static final int CALLERS = 4;

  /** So much of the budget is left for the time after the last kill. */
  private static final int RESERVE = 500;

  private final AtomicInteger uses = new AtomicInteger();
  private final AtomicBoolean restless = new AtomicBoolean();

  @Test
  void givenSmallBudget_whenEachNodeIsKilledInTurn_thenNotOneUseIsTooManyOrMissing(
      LocalCluster cluster) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
      client
          .admin()
          .createKey(
              CommonRequests.newKey(KEY)
                  .setUsageBudget(UsageBudget.newBuilder().setMaxOperations(BUDGET))
                  .build());
      List<Future<Integer>> callers = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        callers.add(threads.submit(() -> encryptUntilRefused(client)));
      }
      for (NodeProcess node : cluster.nodes()) {
        node.kill();
        node.start();
        LocalCluster.awaitReady(node);
      }
      assertThat(callers).as("the budget lasts until the last kill").noneMatch(Future::isDone);
      restless.set(true);
      int answered = 0;
      for (Future<Integer> caller : callers) {
        answered += caller.get();
      }

      List<AuditRecord> recorded =
          ChaosInvariants.verifiedTrail(client).values().stream()
              .filter(record -> record.getOperation().equals("ENCRYPT"))
              .filter(record -> record.getResource().equals(KEY) && record.getReason().isEmpty())
              .toList();
      assertThat(recorded).hasSize(BUDGET);
      // A use whose response was lost is made again under the same id, and counts twice.
      long requests = recorded.stream().map(AuditRecord::getRequestId).distinct().count();
      assertThat(requests).isBetween((long) answered, (long) answered + CALLERS);
      ChaosInvariants.replicasAreEqual(cluster);
    } finally {
      threads.shutdownNow();
    }
  }

  private int encryptUntilRefused(QuorumkeepClient client) {
    for (int answered = 0; ; answered++) {
      try {
        assertThat(client.encrypt(KEY, new byte[16], new byte[0])).isNotEmpty();
      } catch (QuorumkeepException e) {
        assertThat(e.reason()).isEqualTo("USAGE_BUDGET_EXHAUSTED");
        return answered;
      }
      int used = uses.incrementAndGet();
      do {
        Await.pause(restless.get() ? Duration.ZERO : Duration.ofMillis(30));
      } while (!restless.get() && used >= BUDGET - RESERVE);
    }
  }
}
