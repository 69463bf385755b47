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

/**
 * Polls the cluster while keys are cached, and drops those whose lease has ended.
 *
 * <p>It polls because a silent stream proves nothing: the node may be paused or cut off. Each
 * confirmation covers all changes that were acknowledged before the poll was sent.
 */
final class LeaseWatch {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** The first attempt gets half of it, which is more than a node waits for its quorum. */
  private static final Duration DEADLINE = Duration.ofMillis(900);

  /** By then a poll was missed, so more nodes are asked, and slow ones are given more time. */
  private static final long OVERDUE_NANOS = Duration.ofMillis(300).toNanos();

  private static final int EXTRA_POLLS = 2;
  private static final Duration EXTRA_DEADLINE = Duration.ofSeconds(2);

  /**
   * By then no node responds. Each check that times out resets a stream, and a node closes a
   * connection with too many resets, so only every third poll is sent.
   */
  private static final long SILENT_NANOS = Duration.ofMillis(1_500).toNanos();

  private static final int POLLS_PER_SILENT_POLL = 3;

  private final KeyTable table;
  private final DataKeySource source;

  // Guarded by the table.
  private boolean isRunning;
  private int silentPolls;
  private String restoredClusterId = "";

  LeaseWatch(KeyTable table, DataKeySource source) {
    this.table = table;
    this.source = source;
  }

  /** Keeps the watch running until the table is empty. The caller holds the table's lock. */
  void start() {
    if (!isRunning) {
      scheduleNext();
    }
  }

  private void scheduleNext() {
    isRunning = source.schedule(this::poll, INTERVAL);
    if (!isRunning) {
      table.dropIf(key -> true);
    }
  }

  private void poll() {
    long now = source.nanoTime();
    Map<Long, List<CachedKey>> byLease;
    boolean isOverdue;
    boolean isSilent;
    List<CachedKey> due;
    synchronized (table) {
      table.dropIf(key -> key.hasEnded(now));
      List<CachedKey> keys = table.all();
      if (keys.isEmpty()) {
        isRunning = false;
        return;
      }
      isOverdue = keys.stream().anyMatch(key -> now - key.confirmedNanos() >= OVERDUE_NANOS);
      isSilent = keys.stream().allMatch(key -> now - key.confirmedNanos() >= SILENT_NANOS);
      silentPolls = isSilent ? silentPolls + 1 : 0;
      scheduleNext();
      if (silentPolls % POLLS_PER_SILENT_POLL != 0) {
        return;
      }
      due = keys.stream().filter(key -> key.beginRenewal(now)).toList();
      byLease = byNewestLease(keys);
    }
    due.forEach(key -> renew(key, now));
    List<Long> leases = List.copyOf(byLease.keySet());
    for (int from = 0; from < leases.size(); from += DataKeySource.MAX_BATCH) {
      List<Long> batch =
          leases.subList(from, Math.min(leases.size(), from + DataKeySource.MAX_BATCH));
      for (int i = 0; i <= (isOverdue && !isSilent ? EXTRA_POLLS : 0); i++) {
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
            .thenAccept(
                granted -> {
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
      // This client is cut off, and may use its keys until their leases expire.
      return;
    }
    synchronized (table) {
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
