// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import io.quorumkeep.node.audit.export.SinkException.Kind;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RecentAuditRecords;
import io.quorumkeep.node.state.store.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The records in the store, seen from what a sink holds. */
final class AuditOutbox {
  private final KeyValueStore store;
  private final RecentAuditRecords recent;
  private final Sha256 sha256;
  private final AuditJsonEncoder json;
  private final int batchRecords;
  private final int batchBytes;

  AuditOutbox(AuditPublisher.Source source, int batchRecords, int batchBytes) {
    this.store = source.store();
    this.recent = source.recent();
    this.sha256 = source.sha256();
    this.json = source.json();
    this.batchRecords = batchRecords;
    this.batchBytes = batchBytes;
  }

  /**
   * Where to go on for a sink that ends with {@code tail}, or null if the store is not that far
   * yet. An empty sink gets whatever the store still has of this cluster; the records of its
   * ancestors are in their own sinks. But if it is empty because records expired, it goes on after
   * those that are published.
   *
   * @param forgotten how many records may have expired in the sink. If they are fewer than were
   *     published, the sink was recreated, and they expired before it had them all
   * @param capacity how many records the sink keeps
   * @throws SinkException fatal, if the sink holds another history
   */
  @Nullable ChainHead continueFrom(ChainHead tail, long forgotten, long capacity) {
    if (tail.sequence() == 0) {
      requireStart(tail);
      long before =
          Math.max(
              beginning(capacity).sequence(),
              new StateReader(store).ancestors().firstSequence() - 1);
      long published = reported();
      boolean hadAll = before + forgotten >= published;
      return AuditRows.headAt(store, sha256, hadAll ? Math.max(before, published) : before);
    }
    if (tail.sequence() > AuditRows.lastSequence(store)) {
      return null;
    }
    ChainHead known = AuditRows.headAt(store, sha256, tail.sequence());
    if (!tail.equals(known)) {
      throw forked(tail.sequence());
    }
    return known;
  }

  /**
   * After which record the store begins, or the last records do that a sink keeps. What no sink has
   * yet is never left out.
   */
  ChainHead beginning(long capacity) {
    long before = Math.max(0, AuditRows.firstSequence(store) - 1);
    long kept = Math.min(reported(), AuditRows.lastSequence(store) - capacity);
    return Objects.requireNonNull(AuditRows.headAt(store, sha256, Math.max(before, kept)));
  }

  /**
   * The next confirmed records after {@code tail}, up to the limits of a batch; may be empty.
   *
   * @param quota no further row is read once the batch has this many records
   */
  List<ExportedRecord> after(ChainHead tail, ChainHead confirmed, int quota) {
    BatchReader reader = new BatchReader(tail, confirmed, quota);
    if (confirmed.sequence() > tail.sequence() && !recent.read(tail.sequence() + 1, reader)) {
      AuditRows.read(store, sha256, tail.sequence() + 1, reader);
    }
    return reader.batch;
  }

  long lastSequence() {
    return AuditRows.lastSequence(store);
  }

  /** Up to which record the cluster knows the sink to be complete. */
  long reported() {
    return new StateReader(store).cluster().publishedSequence();
  }

  private static void requireStart(ChainHead tail) {
    if (!tail.equals(ChainHead.start())) {
      throw forked(0);
    }
  }

  private static SinkException forked(long sequence) {
    return new SinkException(
        Kind.FATAL,
        "the sink and the store disagree about the chain at record "
            + sequence
            + ": one of them was forged, restored from elsewhere, or belongs to another cluster",
        null);
  }

  /** A changed row shows only at its end, so this reads on to there when the batch is full. */
  private final class BatchReader implements AuditRows.RecordVisitor {
    private final List<ExportedRecord> batch = new ArrayList<>();
    private final ChainHead tail;
    private final ChainHead confirmed;
    private final int quota;
    private int bytes;

    BatchReader(ChainHead tail, ChainHead confirmed, int quota) {
      this.quota = quota;
      this.tail = tail;
      this.confirmed = confirmed;
    }

    @Override
    public boolean visit(AuditRecord record, ChainHead before, ChainHead after) {
      if (batch.isEmpty() && !before.equals(tail)) {
        throw new CorruptLogException(
            "audit record " + after.sequence() + " does not continue what was published");
      }
      if (after.sequence() == confirmed.sequence() && !after.equals(confirmed)) {
        throw new CorruptLogException(
            "the stored audit records up to " + after.sequence() + " are not those confirmed");
      }
      if (hasRoom()) {
        ExportedRecord exported = json.export(record, before, after);
        batch.add(exported);
        bytes += exported.json().length;
      }
      return after.sequence() < confirmed.sequence();
    }

    @Override
    public boolean wantsNextRow() {
      return hasRoom() && batch.size() < quota;
    }

    private boolean hasRoom() {
      return batch.size() < batchRecords && bytes < batchBytes;
    }
  }
}
