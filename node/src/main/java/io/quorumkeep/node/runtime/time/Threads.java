// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

/** The threads of a replica. */
public interface Threads {
  /** The thread of a job. It is the same at each call. */
  Scheduler of(Job job);

  /**
   * Lets the thread of a job finish what it was given, and drops its timers. May be called twice.
   */
  void end(Job job);
}
