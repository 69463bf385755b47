// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import java.time.Duration;

/**
 * Decides whether to delay the next batch briefly so that more requests can join it. Confined to
 * one thread.
 *
 * <p>Callers who were answered together soon ask again. Without the moment, the next batch leaves
 * with those who asked meanwhile, the others miss it, and the log needs two rounds for all of them
 * instead of one. So under load, a batch waits until most of those are in it who were here in the
 * last round. A few callers never wait.
 *
 * <p>The same holds for nodes: the leader waits for as many as had requests in both of the last two
 * rounds, so that one entry serves them all.
 */
final class BatchLinger {
  static final Duration LONGEST = Duration.ofMillis(3);

  /** As many requests make a round of their own worth saving. */
  private static final int MANY = 32;

  private final Scheduler scheduler;
  private final TimeSource time;
  private final Runnable goOn;
  private int mostHeld;
  private int expected;
  private int singles;
  private int lastSingles;
  private int mostNodes;
  private int lastNodes;
  private int expectedNodes;
  private boolean waiting;
  private long sinceNanos;

  /**
   * Begins without a load.
   *
   * @param goOn asks again, after the longest time
   */
  BatchLinger(Scheduler scheduler, TimeSource time, Runnable goOn) {
    this.scheduler = scheduler;
    this.time = time;
    this.goOn = goOn;
  }

  /** Notes how many requests the node holds, in batches or not, and from how many nodes. */
  void holds(int requests, int nodes) {
    mostHeld = Math.max(mostHeld, requests);
    mostNodes = Math.max(mostNodes, nodes);
  }

  /**
   * Notes a call. Nobody waits for the callers of a batch call: their client has gathered them
   * already, and its next call may go elsewhere.
   */
  void arrived(int requests) {
    singles += requests == 1 ? 1 : 0;
  }

  /**
   * Whether a batch should wait, which could leave now.
   *
   * @param open how many requests it would have
   * @param nodes how many nodes would have requests in its entry
   */
  boolean isWorthWaiting(int open, int nodes) {
    boolean mostAreHere = expected < MANY || open >= expected - expected / 8;
    if (mostAreHere && nodes >= expectedNodes) {
      waiting = false;
      return false;
    }
    if (!waiting) {
      waiting = true;
      sinceNanos = time.nanos();
      scheduler.after(LONGEST, goOn);
    }
    return time.nanos() - sinceNanos < LONGEST.toNanos();
  }

  /**
   * A batch left, and a new round begins.
   *
   * @param open how many requests had no room in it: if there are any, the next one is full too
   */
  void left(int open) {
    waiting = false;
    expected = open == 0 ? Math.min(mostHeld, singles + lastSingles) : 0;
    expectedNodes = open == 0 ? Math.min(lastNodes, mostNodes) : 0;
    lastNodes = mostNodes;
    mostNodes = 0;
    lastSingles = singles;
    singles = 0;
    mostHeld = 0;
  }
}
