// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A thread of the machine for each job, named after it. A thread starts with its first task. */
public final class SystemThreads implements ReplicaThreads {
  private final Map<ThreadRole, ThreadScheduler> threads = new ConcurrentHashMap<>();
  private final CgroupThrottling throttling = new CgroupThrottling(Path.of("/"));

  @Override
  public ThreadScheduler of(ThreadRole role) {
    return threads.computeIfAbsent(
        role, first -> new ThreadScheduler(role.name().toLowerCase(Locale.ROOT).replace('_', '-')));
  }

  @Override
  public void end(ThreadRole role) {
    of(role).close();
  }

  @Override
  public long throttledPeriods() {
    return throttling.periods();
  }
}
