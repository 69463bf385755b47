// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Threads that do the same repeatedly until they are stopped. */
public final class BackgroundLoops {
  private static final Duration END_TIMEOUT = Duration.ofSeconds(90);

  private final ExecutorService threads;
  private final AtomicBoolean running = new AtomicBoolean(true);
  private final List<Future<?>> loops = new ArrayList<>();

  private BackgroundLoops(int count) {
    threads = Executors.newFixedThreadPool(count);
  }

  /** What a thread does in one turn. */
  @FunctionalInterface
  public interface Iteration {
    void take(int thread, int turn);
  }

  public static BackgroundLoops start(int count, Iteration turn) {
    BackgroundLoops loops = new BackgroundLoops(count);
    for (int i = 0; i < count; i++) {
      int thread = i;
      loops.loops.add(loops.threads.submit(() -> loops.run(thread, turn)));
    }
    return loops;
  }

  private void run(int thread, Iteration turn) {
    for (int i = 0; running.get(); i++) {
      turn.take(thread, i);
    }
  }

  /** Ends all threads, waits for them, and throws what ended one of them before. */
  public void stop() {
    running.set(false);
    threads.shutdown();
    try {
      for (Future<?> loop : loops) {
        loop.get(END_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("a caller did not end as it should", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while callers end", e);
    }
  }
}
