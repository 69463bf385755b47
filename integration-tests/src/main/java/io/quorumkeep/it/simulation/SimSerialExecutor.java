// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.runtime.time.Scheduler;
import java.time.Duration;

/** A thread of a process: runs what it is given in order, each a little later. */
final class SimSerialExecutor implements Scheduler {
  private final EventLoop loop;
  private final Scope life;
  private final SeededRandom random;
  private final long mostNanos;
  private final SimCpuQuota quota;
  private long lastNanos;

  SimSerialExecutor(
      EventLoop loop, Scope life, SeededRandom random, long mostNanos, SimCpuQuota quota) {
    this.quota = quota;
    this.loop = loop;
    this.life = life;
    this.random = random;
    this.mostNanos = mostNanos;
  }

  @Override
  public void execute(Runnable task) {
    after(0, task);
  }

  @Override
  public void after(Duration delay, Runnable task) {
    // Timers of a thread are not ordered among each other.
    loop.after(delay.toNanos(), life, () -> execute(task));
  }

  void after(long delayNanos, Runnable task) {
    long now = loop.nowNanos();
    lastNanos =
        Math.max(lastNanos + 1, quota.runsAt(now + delayNanos) + random.between(0, mostNanos));
    loop.after(lastNanos - now, life, task);
  }
}
