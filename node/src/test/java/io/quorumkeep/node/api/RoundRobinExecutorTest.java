// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.node.domain.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoundRobinExecutorTest {
  @Test
  void givenBacklogOfOneCaller_whenOthersSubmit_thenTheyTakeTurns() {
    List<Runnable> thread = new ArrayList<>();
    RoundRobinExecutor executor = new RoundRobinExecutor(thread::add);
    List<String> ran = new ArrayList<>();
    for (String task : List.of("a1", "a2", "a3", "a4", "b1", "b2", "c1")) {
      executor
          .of(new Principal("spiffe://quorumkeep.test/" + task.charAt(0)))
          .execute(() -> ran.add(task));
    }

    thread.forEach(Runnable::run);

    assertThat(ran).containsExactly("a1", "b1", "c1", "a2", "b2", "a3", "a4");
  }

  @Test
  void givenCallerWithEndlessTasks_whenAnotherAsks_thenAThreadIsLeft() {
    ExecutorService pool = Executors.newFixedThreadPool(2);
    RoundRobinExecutor executor = new RoundRobinExecutor(pool);
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    try {
      List<CompletableFuture<Boolean>> slow =
          Stream.generate(() ->
                  CompletableFuture.supplyAsync(
                      released::join, executor.of(new Principal("spiffe://t/a"))))
              .limit(3)
              .toList();
      await().until(() -> ((ThreadPoolExecutor) pool).getCompletedTaskCount() == 2);

      executor.of(new Principal("spiffe://t/b")).execute(() -> released.complete(true));

      await().until(() -> slow.stream().allMatch(CompletableFuture::isDone));
    } finally {
      released.complete(false);
      pool.shutdown();
    }
  }
}
