// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.runtime.time.Scheduler;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A thread whose timers go off only when a test says so. */
final class ManualTimers implements Scheduler {
  private final Scheduler thread;
  private final Queue<Runnable> timers = new ConcurrentLinkedQueue<>();

  ManualTimers(Scheduler thread) {
    this.thread = thread;
  }

  @Override
  public void execute(Runnable task) {
    thread.execute(task);
  }

  @Override
  public void after(Duration delay, Runnable task) {
    timers.add(task);
  }

  /** Runs the oldest timer, and waits for its end. */
  void fire() {
    CompletableFuture.runAsync(timers.remove(), thread).join();
  }
}
