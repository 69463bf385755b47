// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.domain.Principal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of callers in turn, so that nobody waits for the backlog of another. One task can
 * take seconds, so no caller gets all threads either. Its user bounds the number of tasks.
 */
final class RoundRobinExecutor {
  private final Executor threads;
  private final int maxPerCaller;

  // Guarded by this. No queue is empty, and the first is next.
  private final Map<Principal, Queue<Runnable>> waiting = new LinkedHashMap<>();
  private final List<Principal> running = new ArrayList<>();
  private int postponed;

  private record Turn(Principal caller, Runnable task) {}

  RoundRobinExecutor(Executor threads) {
    this.threads = threads;
    this.maxPerCaller =
        threads instanceof ThreadPoolExecutor pool
            ? Math.max(1, pool.getMaximumPoolSize() - 1)
            : Integer.MAX_VALUE;
  }

  Executor of(Principal caller) {
    return task -> {
      add(caller, task);
      threads.execute(this::runNext);
    };
  }

  private synchronized void add(Principal caller, Runnable task) {
    waiting.computeIfAbsent(caller, first -> new ArrayDeque<>()).add(task);
  }

  private void runNext() {
    Turn turn = takeNext();
    if (turn != null) {
      try {
        turn.task().run();
      } finally {
        if (end(turn)) {
          threads.execute(this::runNext);
        }
      }
    }
  }

  private synchronized @Nullable Turn takeNext() {
    Principal caller =
        waiting.keySet().stream()
            .filter(each -> Collections.frequency(running, each) < maxPerCaller)
            .findFirst()
            .orElse(null);
    if (caller == null) {
      postponed++;
      return null;
    }
    Queue<Runnable> tasks = Objects.requireNonNull(waiting.remove(caller));
    if (tasks.size() > 1) {
      waiting.put(caller, tasks);
    }
    running.add(caller);
    return new Turn(caller, tasks.remove());
  }

  /** Whether a postponed task can have its turn now. */
  private synchronized boolean end(Turn turn) {
    running.remove(turn.caller());
    boolean resumes = postponed > 0;
    postponed -= resumes ? 1 : 0;
    return resumes;
  }
}
