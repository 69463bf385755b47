// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.runtime.time.Scheduler;
import java.time.Duration;

/** The thread of a job that is left out. It runs nothing. */
public final class IdleScheduler implements Scheduler {
  @Override
  public void execute(Runnable task) {}

  @Override
  public void after(Duration delay, Runnable task) {}
}
