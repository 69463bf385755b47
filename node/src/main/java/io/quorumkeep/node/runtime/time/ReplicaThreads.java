// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

/** The threads of a replica. */
public interface ReplicaThreads {
  /** The thread of a job. It is the same at each call. */
  Scheduler of(ThreadRole role);

  /**
   * Lets the thread of a job finish what it was given, and drops its timers. May be called twice.
   */
  void end(ThreadRole role);

  /** In how many scheduler periods a CPU limit has stopped these threads so far. */
  default long throttledPeriods() {
    return 0;
  }
}
