// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.CachedRows;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The usage counters of each key version. The audit trail holds every use already, so a use changes
 * only a count in memory. The row of a version is written when the oldest use that it lacks is
 * {@code recent} audit records old. So a version that is used all the time costs one row for very
 * many uses.
 *
 * <p>After a start, the recent audit records are read once more. A row knows the last record that
 * it counted, so no use is counted twice. Which rows an entry writes follows from the log alone,
 * and is the same on every node.
 *
 * <p>One thread counts. Any thread may {@link #read}.
 */
final class KeyUseCounters {
  /** As many more records are read after a start than need be, at most. That does no harm. */
  private static final long MAX_MARGIN = 1_000;

  private final KeyValueStore store;
  private final StateReader rows;
  private final long recent;
  private final long margin;

  /** Counts with uses that their rows lack. Only looked up, never walked through. */
  private final Map<VersionId, Count> unsaved = new ConcurrentHashMap<>();

  /** The same counts, by the first use that their rows lack; the oldest first. */
  private final Deque<Count> oldest = new ArrayDeque<>();

  private final List<Count> saved = new ArrayList<>();

  /** The count that was read last: a use first checks its budget, and is then counted. */
  private @Nullable Count last;

  private static final class Count {
    final VersionId version;
    volatile Usage usage;

    /** The audit record of the first use that the row lacks; 0 if it lacks none. */
    long firstUnsaved;

    Count(VersionId version, Usage usage) {
      this.version = version;
      this.usage = usage;
    }
  }

  /**
   * Reads the recent uses of a store.
   *
   * @param cached the rows of the store, for the thread that counts
   * @param head the last audit record
   */
  KeyUseCounters(KeyValueStore store, CachedRows cached, Sha256 sha256, long head, long recent) {
    this.store = store;
    this.rows = new StateReader(cached);
    this.recent = recent;
    this.margin = Math.min(MAX_MARGIN, recent);
    long from = Math.max(AuditRows.firstSequence(store), head - recent - margin);
    if (from > 0) {
      AuditRows.read(
          store,
          sha256,
          from,
          (record, before, after) -> {
            countAgain(record);
            return true;
          });
    }
    committed();
  }

  /** How many records must be held so that uses can be counted after a start. */
  long needed() {
    return recent + 2 * margin;
  }

  private void countAgain(AuditRecord record) {
    AuditedKeyUse use = AuditedKeyUse.of(record);
    if (use != null && get(use.version()).lastSequence() < record.sequence()) {
      count(use, Instant.ofEpochMilli(record.timeMs()), record.sequence());
    }
  }

  /** The uses of a version up to now, with those of the entry that is being applied. */
  Usage get(VersionId id) {
    return find(id).usage;
  }

  private Count find(VersionId id) {
    Count count = last != null && last.version.equals(id) ? last : unsaved.get(id);
    if (count == null) {
      count = new Count(id, rows.usage(id.key(), id.version()));
    }
    last = count;
    return count;
  }

  /** Counts a use, whose audit record has {@code sequence}. */
  Usage count(AuditedKeyUse use, Instant now, long sequence) {
    Count count = find(use.version());
    Usage usage = count.usage.plusOne(now, sequence, use.operations(), use.bytes());
    count.usage = usage;
    if (count.firstUnsaved == 0) {
      count.firstUnsaved = sequence;
      unsaved.put(count.version, count);
      oldest.add(count);
    }
    return usage;
  }

  /**
   * Writes the rows that have waited for long enough.
   *
   * @param head the last audit record
   * @param level the feature level of the cluster
   */
  void write(KeyValueStore.Batch batch, long head, int level) {
    long due = Feature.DEFERRED_USE_COUNTS.isEnabledAt(level) ? head - recent : head;
    while (!oldest.isEmpty() && oldest.element().firstUnsaved <= due) {
      Count count = oldest.remove();
      VersionId id = count.version;
      batch.put(
          Table.USAGE,
          RowKeys.version(id.key(), id.version()),
          StorageCodec.USAGE.encode(count.usage));
      saved.add(count);
    }
  }

  /** The entry was committed. */
  void committed() {
    // Whoever does not find a count here any more finds its row in the store.
    saved.forEach(count -> unsaved.remove(count.version));
    last = null;
    saved.clear();
  }

  /**
   * The uses of a version up to the last entry applied, and perhaps some of the next one. From any
   * thread.
   */
  Usage read(KeyName name, int version) {
    Count count = unsaved.get(new VersionId(name, version));
    return count == null ? new StateReader(store).usage(name, version) : count.usage;
  }
}
