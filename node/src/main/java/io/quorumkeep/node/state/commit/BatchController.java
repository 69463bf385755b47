// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.runtime.time.TimeSource;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides when the next batch leaves, and how large it may be. A log entry costs every member as
 * much CPU time as dozens of requests, so three rules trade latency against the number of entries.
 *
 * <ol>
 *   <li><b>Interval.</b> A node that exceeds its CPU limit is stopped until the next scheduler
 *       period. While that happens often, it sends one batch in each interval, and so do its
 *       followers. Intervals begin at multiples of their length on the wall clock, so that the
 *       batches of all nodes reach the leader together. Clocks that differ only make more entries.
 *   <li><b>Linger.</b> The leader briefly waits for as many nodes as had requests in its last
 *       entries.
 *   <li><b>Size.</b> A batch has no more requests than this node can answer in a few milliseconds,
 *       so that a quiet caller does not wait behind a flood.
 * </ol>
 *
 * <p>The first two add at most {@link BatchSettings#maxDelay} together. Confined to one thread,
 * except where a method says otherwise.
 */
public final class BatchController {
  /** The interval is this many times the linger. */
  private static final int LINGERS_PER_INTERVAL = 4;

  /** The linger without an interval. */
  static final Duration MIN_LINGER = Duration.ofMillis(3);

  /** The default period of Linux's CPU limits. */
  private static final Duration PERIOD = Duration.ofMillis(100);

  /**
   * The interval in quarters of the longest, by the pressure. That rises by one with each throttled
   * period, and falls by one each second.
   */
  private static final int[] QUARTERS = {0, 0, 1, 2, 4, 4, 4, 4, 4};

  /**
   * Nearly all the work for calls with this many requests comes at once, when their entry is
   * applied. After a whole interval, that would exceed the quota of one period and leave the next
   * unused, so they wait for a part of it.
   */
  private static final int BATCH_CALL = 8;

  private static final int BATCH_CALL_DIVISOR = 3;

  /** How long a leader remembers that several nodes had requests at the same time. */
  private static final Duration SHARED_FOR = Duration.ofSeconds(2);

  /** How long the responses of one batch should take. Applying it takes a few times as long. */
  private static final Duration TARGET_RESPONSE_TIME = Duration.ofMillis(4);

  /** Below this size, the entry costs more than its requests, so the target does not apply. */
  static final int EFFICIENT_SIZE = 128;

  /** Nor does it split the largest batch call, unless more is waiting. */
  private static final int FULL_CALL = 256;

  /** The bound for those two cases, which a cold node reaches. */
  private static final Duration MAX_RESPONSE_TIME = Duration.ofMillis(20);

  /** Still enough for the turns of the callers without a backlog. */
  static final int MIN_SIZE = 32;

  private static final double SMOOTHING = 0.25;

  private final BatchSettings settings;
  private final Scheduler scheduler;
  private final TimeSource time;
  private final LongSupplier throttledPeriods;
  private final BooleanSupplier isPeerBehind;
  private final Runnable goOn;

  // The interval. The first three are guarded by this.
  private double pressure;
  private long sampledPeriods;
  private long sampledNanos;
  private volatile Supplier<Duration> leaderInterval = () -> Duration.ZERO;
  private volatile long sharedUntilNanos;
  private long openedAtMillis;
  private int calls;
  private int requestsOfCalls;
  private int lastCalls;
  private boolean isTimerSet;

  // The linger.
  private int nodes;
  private int lastNodes;
  private int expectedNodes;
  private boolean isLingering;
  private long lingerUntilNanos;

  /** A node starts cold. */
  private volatile double nanosPerResponse = (double) MAX_RESPONSE_TIME.toNanos() / MIN_SIZE;

  /**
   * Begins without a load.
   *
   * @param isPeerBehind see {@link ApplyBackpressure}
   * @param goOn asks again, when a wait is over
   */
  BatchController(
      BatchSettings settings,
      Scheduler scheduler,
      TimeSource time,
      LongSupplier throttledPeriods,
      BooleanSupplier isPeerBehind,
      Runnable goOn) {
    this.settings = settings;
    this.scheduler = scheduler;
    this.time = time;
    this.throttledPeriods = throttledPeriods;
    this.isPeerBehind = isPeerBehind;
    this.goOn = goOn;
    this.sampledPeriods = throttledPeriods.getAsLong();
    this.sampledNanos = time.nanos();
    this.sharedUntilNanos = sampledNanos;
  }

  /**
   * A leader does not delay forwarded batches, so only its followers can make its entries fewer.
   */
  public void follow(Supplier<Duration> intervalOfLeader) {
    leaderInterval = intervalOfLeader;
  }

  /** Zero unless this node or its leader is throttled. From any thread. */
  public Duration interval() {
    long ofLeader =
        Math.min(leaderInterval.get().toMillis(), LINGERS_PER_INTERVAL * quarterMillis());
    return Duration.ofMillis(Math.max(ofLeader, ownInterval().toMillis()));
  }

  private long quarterMillis() {
    return settings.maxDelay().toMillis() / (LINGERS_PER_INTERVAL + 1);
  }

  /**
   * What a leader asks of its followers. A client that spreads its batches looks like a lone caller
   * to each of them, so only the leader can tell that calls overlap. From any thread.
   */
  public Duration intervalForFollowers() {
    return time.nanos() - sharedUntilNanos < 0 ? ownInterval() : Duration.ZERO;
  }

  /** What this node's own CPU limit calls for. */
  synchronized Duration ownInterval() {
    long elapsed = time.nanos() - sampledNanos;
    if (elapsed >= PERIOD.toNanos()) {
      long periods = throttledPeriods.getAsLong();
      int highest = QUARTERS.length - 1;
      // The first bound makes a node that was idle ignore what happened long ago.
      long rise = Math.max(0, Math.min(highest, periods - sampledPeriods));
      pressure = Math.max(0, Math.min(highest, pressure + rise - elapsed / 1e9));
      sampledPeriods = periods;
      sampledNanos += elapsed;
    }
    return Duration.ofMillis(QUARTERS[(int) pressure] * quarterMillis());
  }

  /** The most that the rules add to a request at present. From any thread. */
  public Duration delay() {
    Duration interval = interval();
    return interval.plus(linger(interval));
  }

  private Duration linger(Duration interval) {
    long wanted = Math.max(MIN_LINGER.toNanos(), interval.toNanos() / LINGERS_PER_INTERVAL);
    return Duration.ofNanos(
        Math.min(wanted, settings.maxDelay().toNanos() / (LINGERS_PER_INTERVAL + 1)));
  }

  /** A call that opens a batch on an idle node waits for the end of the present interval. */
  void callArrived(int itsRequests, boolean opensBatch) {
    requestsOfCalls += itsRequests;
    if (opensBatch) {
      openedAtMillis = time.now().toEpochMilli();
    }
    calls++;
  }

  /** Notes how many nodes have requests here, whether those wait or are in flight. */
  void holdsRequestsOf(int nodeCount) {
    nodes = Math.max(nodes, nodeCount);
    if (nodeCount > 1) {
      sharedUntilNanos = time.nanos() + SHARED_FOR.toNanos();
    }
  }

  /** Whether this node's own batch should wait. A lone caller would gain nothing by that. */
  boolean awaitsInterval() {
    long interval = interval().toMillis();
    if (requestsOfCalls >= BATCH_CALL * Math.max(1, calls)) {
      interval = Math.min(interval, LINGERS_PER_INTERVAL * quarterMillis() / BATCH_CALL_DIVISOR);
    }
    if (interval == 0 || (Math.max(calls, lastCalls) <= 1 && leaderInterval.get().isZero())) {
      return false;
    }
    long now = time.now().toEpochMilli();
    if (Math.floorDiv(now, interval) != Math.floorDiv(openedAtMillis, interval)) {
      return false;
    }
    if (!isTimerSet) {
      isTimerSet = true;
      scheduler.after(
          Duration.ofMillis(interval - Math.floorMod(now, interval)),
          () -> {
            isTimerSet = false;
            goOn.run();
          });
    }
    return true;
  }

  /** Whether an entry should wait that would have the requests of so many nodes. */
  boolean awaitsNodes(int present) {
    if (present >= expectedNodes) {
      return false;
    }
    if (!isLingering) {
      Duration linger = linger(interval());
      isLingering = true;
      lingerUntilNanos = time.nanos() + linger.toNanos();
      scheduler.after(linger, goOn);
    }
    return time.nanos() - lingerUntilNanos < 0;
  }

  /** Notes that a batch or an entry has left. */
  void left() {
    // A throttled node often misses one entry. Without throttling, a node that does has no callers.
    expectedNodes = interval().isZero() ? Math.min(lastNodes, nodes) : Math.max(lastNodes, nodes);
    lastNodes = nodes;
    nodes = 0;
    lastCalls = calls;
    calls = 0;
    requestsOfCalls = 0;
    isLingering = false;
    openedAtMillis = time.now().toEpochMilli();
  }

  /** From the responder's thread. Small batches say more about their calls than their requests. */
  void answered(int requests, long nanos) {
    if (requests >= Math.min(EFFICIENT_SIZE, largestSize())) {
      double known = nanosPerResponse;
      nanosPerResponse = known + SMOOTHING * ((double) nanos / requests - known);
    }
  }

  /** The most requests of the next batch, if so many are waiting. */
  int size(int waiting) {
    if (waiting > settings.maxCommands() && isPeerBehind.getAsBoolean()) {
      return Math.min(settings.maxCommands(), MIN_SIZE);
    }
    return waiting <= FULL_CALL ? largestSize() : targetSize();
  }

  /** From any thread. */
  int targetSize() {
    return (int)
        Math.min(largestSize(), Math.max(EFFICIENT_SIZE, responsesIn(TARGET_RESPONSE_TIME)));
  }

  private int largestSize() {
    return (int)
        Math.min(settings.maxCommands(), Math.max(MIN_SIZE, responsesIn(MAX_RESPONSE_TIME)));
  }

  /** Smaller batches would need more entries, which is what the interval is meant to prevent. */
  private double responsesIn(Duration budget) {
    return budget.plus(interval()).toNanos() / nanosPerResponse;
  }
}
