// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;

/** Runs tasks on the thread of the test, by a clock that the test moves. */
public final class ManualScheduler implements Scheduler, TimeSource {
  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::at).thenComparingLong(Task::number));
  private long now;
  private long next;

  private record Task(long at, long number, Runnable run) {}

  @Override
  public void execute(Runnable task) {
    tasks.add(new Task(now, next++, task));
  }

  @Override
  public void after(Duration delay, Runnable task) {
    tasks.add(new Task(now + delay.toNanos(), next++, task));
  }

  @Override
  public Instant now() {
    return Instant.EPOCH.plusNanos(now);
  }

  @Override
  public long nanos() {
    return now;
  }

  public void runFor(Duration time) {
    long end = now + time.toNanos();
    for (Task task = tasks.peek(); task != null && task.at() <= end; task = tasks.peek()) {
      tasks.remove();
      now = Math.max(now, task.at());
      task.run().run();
    }
    now = end;
  }
}
