// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import java.time.Duration;

/**
 * Slows down a publisher that writes records which other nodes have published, while the cluster is
 * busy. At full speed, that takes a core and the disk from a node that has just become the leader.
 *
 * <p>Each step writes as many records as have arrived since the last one, and a fixed share of the
 * gap. So the gap closes under any load. New records wait behind the old ones, so nothing is slowed
 * down once they fill half of the backlog limit. Belongs to the publisher's thread.
 */
final class BackfillPacer {
  /** The gap is spread over pauses that add up to this. */
  static final Duration SPREAD = Duration.ofSeconds(30);

  /** The pace rises from zero over this time, because the publisher's code is not compiled yet. */
  static final Duration RAMP_UP = Duration.ofSeconds(10);

  /** A pause in the requests that is shorter than this many steps does not count as idle. */
  private static final int IDLE_STEPS = 10;

  /** A step is idle if no more than this fraction of a batch has arrived. */
  private static final int IDLE_FRACTION = 200;

  private final int batchRecords;
  private final long steps;
  private final long rampSteps;
  private final long backlogLimit;
  private long share;
  private long published;
  private long head;
  private long step;
  private int idleSteps;

  BackfillPacer(PublisherSettings settings) {
    this.batchRecords = settings.batchRecords();
    long pauseMillis = Math.max(1, settings.pause().toMillis());
    this.steps = Math.max(1, SPREAD.toMillis() / pauseMillis);
    this.rampSteps = Math.max(1, RAMP_UP.toMillis() / pauseMillis);
    this.backlogLimit = settings.backlogLimit();
  }

  /**
   * The sink was opened.
   *
   * @param tail the last record in the sink
   * @param reported the last record that any node has published
   * @param last the last record in the store
   */
  void opened(long tail, long reported, long last) {
    share = reported - tail > batchRecords ? (last - tail) / steps + 1 : 0;
    published = reported;
    head = last;
    step = 0;
    idleSteps = 0;
  }

  /** How many records the next step should write. If less than a batch, a pause must follow. */
  int quota(long tail, long confirmed) {
    long arrived = Math.max(0, confirmed - head);
    head += arrived;
    idleSteps = arrived > batchRecords / IDLE_FRACTION ? 0 : Math.min(idleSteps + 1, IDLE_STEPS);
    if (tail >= head) {
      share = 0;
    }
    step = Math.min(step + 1, rampSteps);
    boolean urgent = head - Math.max(published, tail) >= backlogLimit / 2;
    return share == 0 || urgent || idleSteps == IDLE_STEPS
        ? batchRecords
        : (int) Math.min(batchRecords, Math.max(1, (arrived + share) * step / rampSteps));
  }
}
