// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hands audit records from the apply thread to the publisher, with their chain heads, so that it
 * need not decode and hash them again. What is not here is read from the store.
 */
public final class RecentAuditRecords {

  static final int MAX_RECORDS = 16_384;
  static final int MAX_ROW_BYTES = 1 << 20;

  private final Deque<Row> rows = new ArrayDeque<>();
  private boolean isEnabled;
  private int records;
  private int rowBytes;

  /**
   * The records of one log entry.
   *
   * @param heads the chain head before the first record, and then after each
   * @param bytes the size of the stored row, which has each distinct text once
   */
  public record Row(List<AuditRecord> records, List<ChainHead> heads, int bytes) {

    private long firstSequence() {
      return records.get(0).sequence();
    }
  }

  /** Forgets all records. New ones are kept only while it is enabled. */
  public synchronized void setEnabled(boolean enabled) {
    isEnabled = enabled;
    while (!rows.isEmpty()) {
      removeOldest();
    }
  }

  /** Takes a row that is in the store, and has at least one record. */
  public synchronized void add(Row row) {
    if (!isEnabled) {
      return;
    }
    rows.add(row);
    records += row.records().size();
    rowBytes += row.bytes();
    while (records > MAX_RECORDS || rowBytes > MAX_ROW_BYTES) {
      removeOldest();
    }
  }

  /**
   * Visits the records from {@code fromSequence} on, up to the first that is not here, and forgets
   * the earlier ones.
   *
   * @return whether the first one was here
   */
  public boolean read(long fromSequence, AuditRows.RecordVisitor visitor) {
    long next = fromSequence;
    for (Row row = find(next); row != null && visitor.wantsNextRow(); row = find(next)) {
      for (int i = (int) (next - row.firstSequence()); i < row.records().size(); i++, next++) {
        if (!visitor.visit(row.records().get(i), row.heads().get(i), row.heads().get(i + 1))) {
          return true;
        }
      }
    }
    return next > fromSequence;
  }

  private synchronized @Nullable Row find(long sequence) {
    while (!rows.isEmpty()
        && rows.getFirst().firstSequence() + rows.getFirst().records().size() <= sequence) {
      removeOldest();
    }
    Row oldest = rows.peekFirst();
    return oldest != null && oldest.firstSequence() <= sequence ? oldest : null;
  }

  private void removeOldest() {
    Row oldest = rows.remove();
    records -= oldest.records().size();
    rowBytes -= oldest.bytes();
  }
}
