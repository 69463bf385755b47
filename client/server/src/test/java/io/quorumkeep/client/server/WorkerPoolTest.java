// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
  private static final int THREADS = 4;
  private static final int WAITING = 2;

  private final WorkerPool workers = new WorkerPool("test", THREADS, WAITING);

  @AfterEach
  void stop() {
    workers.shutdownNow();
  }

  @Test
  void givenIdleThreads_whenTasksComeAtOnce_thenExactlyTheBoundIsTaken() {
    for (int round = 1; round <= 50; round++) {
      CompletableFuture<Void> end = new CompletableFuture<>();
      try {
        for (int i = 0; i < THREADS + WAITING; i++) {
          // Those that fail or were cancelled must give their places back too.
          var task = workers.submit(end::join);
          if (i == THREADS + WAITING - 1) {
            task.cancel(false);
          }
        }
        assertThatThrownBy(() -> workers.execute(() -> {}))
            .isInstanceOf(RejectedExecutionException.class);
      } finally {
        end.completeExceptionally(new IllegalStateException("the work fails"));
      }
      long all = (long) round * (THREADS + WAITING);
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(1))
          .until(() -> workers.getCompletedTaskCount() == all);
    }
  }
}
