// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.envelope;

import io.quorumkeep.client.envelope.DataKeySource.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Polls the cluster while keys are cached, and drops those whose lease has ended.
 *
 * <p>It polls because a silent stream proves nothing: the node may be paused or cut off. Each
 * confirmation covers all changes that were acknowledged before the poll was sent. This class
 * implements rules L4 to L11 of docs/reference/client-rules.md.
 */
final class LeaseWatch {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** The first attempt gets half of it, which is more than a node waits for its quorum. */
  private static final Duration DEADLINE = Duration.ofMillis(900);

  /** By then a poll was missed, so more nodes are asked, and slow ones are given more time. */
  private static final long OVERDUE_NANOS = Duration.ofMillis(300).toNanos();

  /** The delay may come from overload, which more polls would prolong. */
  private static final long EXTRA_INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();

  private static final int EXTRA_POLLS = 2;
  private static final Duration EXTRA_DEADLINE = Duration.ofSeconds(2);

  /**
   * Each check that times out resets a stream, and a node closes a connection with too many resets.
   * So a disconnected client polls less often.
   */
  private static final long DISCONNECTED_INTERVAL_NANOS = Duration.ofMillis(600).toNanos();

  static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();

  private final KeyTable table;
  private final DataKeySource source;

  // Guarded by the table.
  private final Silence silence = new Silence();
  private boolean isRunning;
  private long usedNanos;
  private long polledNanos;
  private long nextExtraNanos;
  private CompletableFuture<Void> nextChange = new CompletableFuture<>();
  private String restoredClusterId = "";

  LeaseWatch(KeyTable table, DataKeySource source) {
    this.table = table;
    this.source = source;
    this.nextExtraNanos = source.nanoTime();
    this.polledNanos = source.nanoTime() - INTERVAL.toNanos();
  }

  /** Keeps the watch running until the table is empty. The caller holds the table's lock. */
  void start() {
    usedNanos = source.nanoTime();
    if (!isRunning) {
      scheduleNext();
    }
  }

  /**
   * Notes a use, and says whether a call that began at this time may have the key. The caller holds
   * the table's lock.
   */
  boolean admits(CachedKey key, long startNanos, long now) {
    usedNanos = now;
    return key.isFresh(startNanos)
        || (silence.isDisconnected(now) && key.isFresh(silence.beganNanos()));
  }

  /**
   * Completes when a call that was not admitted should ask again. The caller holds the table's
   * lock.
   */
  CompletableFuture<Void> nextChange() {
    return nextChange;
  }

  /** Polls for a call that is waiting, unless the last poll was recent. */
  void pollIfDue() {
    poll(INTERVAL.toNanos());
  }

  /** The caller holds the table's lock. */
  void wakeCallers() {
    nextChange.complete(null);
    nextChange = new CompletableFuture<>();
  }

  private void scheduleNext() {
    isRunning = source.schedule(this::tick, INTERVAL);
    if (!isRunning) {
      table.dropIf(key -> true);
    }
  }

  private void tick() {
    synchronized (table) {
      long now = source.nanoTime();
      table.dropIf(key -> key.hasEnded(now));
      isRunning = false;
      if (!table.all().isEmpty()) {
        scheduleNext();
      }
    }
    poll(0);
    synchronized (table) {
      wakeCallers();
    }
  }

  private void poll(long minIntervalNanos) {
    long now;
    Map<Long, List<CachedKey>> byLease;
    boolean asksMore;
    boolean isSilent;
    List<CachedKey> due;
    synchronized (table) {
      now = source.nanoTime();
      if (now - polledNanos < minIntervalNanos) {
        return;
      }
      List<CachedKey> keys = table.all();
      if (keys.isEmpty()
          || (now - usedNanos >= IDLE_NANOS
              && keys.stream().noneMatch(key -> key.needsRenewal(now)))) {
        silence.reset();
        return;
      }
      silence.polled(now);
      isSilent = silence.isDisconnected(now);
      if (isSilent) {
        table.dropIf(key -> !key.isFresh(silence.beganNanos()));
      }
      if (isSilent && now - polledNanos < DISCONNECTED_INTERVAL_NANOS) {
        return;
      }
      polledNanos = now;
      asksMore =
          !isSilent
              && now - nextExtraNanos >= 0
              && keys.stream().anyMatch(key -> now - key.confirmedNanos() >= OVERDUE_NANOS);
      if (asksMore) {
        nextExtraNanos = now + EXTRA_INTERVAL_NANOS;
      }
      due = keys.stream().filter(key -> key.beginRenewal(now)).toList();
      byLease = byNewestLease(keys);
    }
    due.forEach(key -> renew(key, now));
    List<Long> leases = List.copyOf(byLease.keySet());
    for (int from = 0; from < leases.size(); from += DataKeySource.MAX_BATCH) {
      List<Long> batch =
          leases.subList(from, Math.min(leases.size(), from + DataKeySource.MAX_BATCH));
      for (int i = 0; i <= (asksMore ? EXTRA_POLLS : 0); i++) {
        var unused =
            source
                .check(batch, i == 0 && !isSilent ? DEADLINE : EXTRA_DEADLINE)
                .thenAccept(check -> apply(check, batch, byLease, now));
      }
    }
  }

  /**
   * Every data key costs each reader a call, so a writer keeps its key from lease to lease. It asks
   * for a new data key, which is authorized and audited as ever, and takes only the lease. If that
   * fails, the key ends with its lease, and the next caller learns the reason.
   */
  private void renew(CachedKey key, long sentNanos) {
    Slot slot = key.slot();
    var unused =
        source
            .generate(slot.key(), slot.context().array(), slot.maxAge())
            .thenAccept(granted -> {
              Arrays.fill(granted.material(), (byte) 0);
              synchronized (table) {
                if (!key.hasEnded(source.nanoTime())
                    && granted.keyVersion().equals(key.use().version().name())) {
                  key.lease(granted, sentNanos);
                }
              }
            });
  }

  /** One lease stands for all keys with the same use. The newest come first. */
  private static Map<Long, List<CachedKey>> byNewestLease(List<CachedKey> keys) {
    Map<CachedKey.Use, List<CachedKey>> byUse = new HashMap<>();
    keys.forEach(key -> byUse.computeIfAbsent(key.use(), use -> new ArrayList<>()).add(key));
    Map<Long, List<CachedKey>> byLease = new TreeMap<>(Comparator.reverseOrder());
    for (List<CachedKey> same : byUse.values()) {
      long newest = same.stream().mapToLong(CachedKey::auditSequence).max().orElseThrow();
      byLease.computeIfAbsent(newest, lease -> new ArrayList<>()).addAll(same);
    }
    return byLease;
  }

  private void apply(
      Check check, List<Long> asked, Map<Long, List<CachedKey>> byLease, long sentNanos) {
    if (check.outcome() == DataKeySource.Outcome.NO_RESPONSE) {
      return;
    }
    synchronized (table) {
      silence.reset();
      wakeCallers();
      if (check.outcome() == DataKeySource.Outcome.CONFIRMED
          && !check.restoredClusterId().equals(restoredClusterId)) {
        // A restored cluster reuses audit sequences, so it may have confirmed other leases.
        restoredClusterId = check.restoredClusterId();
        table.dropIf(key -> true);
        return;
      }
      for (long lease : asked) {
        for (CachedKey key : byLease.getOrDefault(lease, List.of())) {
          if (check.outcome() == DataKeySource.Outcome.UNCONFIRMED) {
            key.unconfirmed(sentNanos);
          } else if (check.valid().contains(lease)) {
            key.confirmed(sentNanos);
          } else if (key.auditSequence() <= lease) {
            // One that was renewed meanwhile waits for the next poll.
            table.drop(key);
          }
        }
      }
    }
  }
}
