// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Polls for work. The next look comes whatever this one throws. All looks run on one scheduler. */
public final class PollingLoop {
  private final Scheduler scheduler;
  private final Supplier<Duration> interval;
  private Runnable poll = () -> {};
  private boolean waiting;
  private boolean hurried;
  private volatile boolean stopped;

  public PollingLoop(Scheduler scheduler, Duration interval) {
    this(scheduler, () -> interval);
  }

  /** A loop that asks before each look how long it is until the next. */
  public PollingLoop(Scheduler scheduler, Supplier<Duration> interval) {
    this.scheduler = scheduler;
    this.interval = interval;
  }

  /** The first look comes at once. */
  public void start(Runnable task) {
    poll = task;
    scheduler.execute(this::tick);
  }

  /** The first look comes after one interval. */
  public void startLater(Runnable task) {
    poll = task;
    scheduler.after(interval.get(), this::tick);
  }

  /** No look begins from now on. Any thread may call this. */
  public void stop() {
    stopped = true;
  }

  public boolean isStopped() {
    return stopped;
  }

  /**
   * Leaves out all looks until some work has ended. A look calls this.
   *
   * @param failed is told on the scheduler if the work fails
   */
  public void await(CompletableFuture<?> work, Consumer<Throwable> failed) {
    waiting = true;
    hurried = false;
    var unused =
        work.whenComplete((done, failure) -> scheduler.execute(() -> resume(failure, failed)));
  }

  /** Asks for one more look as soon as the awaited work has ended. */
  public void hurry() {
    hurried = true;
  }

  private void resume(@Nullable Throwable failure, Consumer<Throwable> failed) {
    waiting = false;
    if (failure != null) {
      failed.accept(failure);
    }
    if (hurried && !stopped) {
      poll.run();
    }
  }

  private void tick() {
    if (stopped) {
      return;
    }
    scheduler.after(interval.get(), this::tick);
    if (!waiting) {
      poll.run();
    }
  }
}
