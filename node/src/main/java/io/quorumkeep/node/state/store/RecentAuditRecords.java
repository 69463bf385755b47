// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Passes the audit records of the latest entries from apply to the publisher, which saves it
 * reading, decoding and hashing them again. When the buffer is full, the oldest entries are
 * dropped, and the publisher reads those from the store. Thread-safe.
 */
public final class RecentAuditRecords {
  static final long MAX_BYTES = 8 << 20;

  /** The objects of a record or a detail, without their text. */
  private static final int OVERHEAD_BYTES = 200;

  private final Deque<Entry> entries = new ArrayDeque<>();
  private long bytes;
  private volatile boolean enabled;

  private record Entry(
      ChainHead before, List<AuditRecord> records, List<ChainHead> heads, long bytes) {
    long lastSequence() {
      return before.sequence() + records.size();
    }
  }

  /** Empties the buffer. It keeps records only while it is enabled, and starts disabled. */
  public synchronized void setEnabled(boolean keep) {
    enabled = keep;
    entries.clear();
    bytes = 0;
  }

  /**
   * Adds the records of an entry that is in the store. The lists must not change afterward.
   *
   * @param heads the chain head after each record
   */
  public void add(ChainHead before, List<AuditRecord> records, List<ChainHead> heads) {
    if (enabled && !records.isEmpty()) {
      add(new Entry(before, records, heads, sizeOf(records)));
    }
  }

  private synchronized void add(Entry entry) {
    entries.addLast(entry);
    bytes += entry.bytes();
    while (bytes > MAX_BYTES) {
      bytes -= entries.removeFirst().bytes();
    }
  }

  /**
   * Visits the records that follow {@code sequence} without a gap, and drops earlier entries.
   *
   * @return false if the first of them is not in the buffer
   */
  public boolean readAfter(long sequence, AuditRows.RecordVisitor visitor) {
    long last = sequence;
    for (Entry entry : entriesAfter(sequence)) {
      if (entry.before().sequence() > last || !visitor.wantsNextRow()) {
        break;
      }
      for (int i = (int) (last - entry.before().sequence()); i < entry.records().size(); i++) {
        ChainHead before = i == 0 ? entry.before() : entry.heads().get(i - 1);
        if (!visitor.visit(entry.records().get(i), before, entry.heads().get(i))) {
          return true;
        }
        last++;
      }
    }
    return last > sequence;
  }

  private synchronized List<Entry> entriesAfter(long sequence) {
    while (!entries.isEmpty() && entries.getFirst().lastSequence() <= sequence) {
      bytes -= entries.removeFirst().bytes();
    }
    return List.copyOf(entries);
  }

  private static long sizeOf(List<AuditRecord> records) {
    long size = 0;
    for (AuditRecord record : records) {
      size += OVERHEAD_BYTES + record.principal().length() + record.resource().length();
      for (AuditRecord.Detail detail : record.details()) {
        size += OVERHEAD_BYTES + detail.value().length();
      }
    }
    return size;
  }
}
