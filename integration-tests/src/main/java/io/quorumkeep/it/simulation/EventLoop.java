// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * Virtual time: tasks in the order of their moments, and at one moment in an order that the seed
 * decides. Nothing else runs anything.
 */
final class EventLoop {
  private static final Comparator<Event> ORDER =
      Comparator.comparingLong(Event::atNanos)
          .thenComparingLong(Event::tie)
          .thenComparingLong(Event::number);

  private final PriorityQueue<Event> events = new PriorityQueue<>(ORDER);
  private final SeededRandom random;
  private long nowNanos;
  private long number;

  private record Event(long atNanos, long tie, long number, Scope scope, Runnable task) {}

  /** A life: what was scheduled in it does not run after its end. */
  static final class Scope {
    private final Predicate<RuntimeException> survives;
    private boolean ended;

    Scope() {
      this(failure -> false);
    }

    /** A scope that goes on after the task failures that {@code survives} accepts. */
    Scope(Predicate<RuntimeException> survives) {
      this.survives = survives;
    }

    private void run(Runnable task) {
      try {
        task.run();
      } catch (RuntimeException e) {
        if (!survives.test(e)) {
          throw e;
        }
      }
    }

    boolean isAlive() {
      return !ended;
    }

    void end() {
      ended = true;
    }
  }

  EventLoop(SeededRandom random) {
    this.random = random;
  }

  long nowNanos() {
    return nowNanos;
  }

  void after(long delayNanos, Scope scope, Runnable task) {
    events.add(new Event(nowNanos + Math.max(0, delayNanos), random.any(), number++, scope, task));
  }

  /** Runs the next task; false if there is none. */
  boolean step() {
    Event next = events.poll();
    if (next == null) {
      return false;
    }
    nowNanos = next.atNanos();
    if (next.scope().isAlive()) {
      next.scope().run(next.task());
    }
    return true;
  }
}
