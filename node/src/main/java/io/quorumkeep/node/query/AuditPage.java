// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.query;

import io.quorumkeep.node.codec.JcaSha256;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.store.AuditRows;
import io.quorumkeep.node.store.KeyValueStore;
import io.quorumkeep.node.store.StateReader;
import java.util.ArrayList;
import java.util.List;

/**
 * Some audit records, one after the other.
 *
 * @param lastSequence the last record there is
 */
public record AuditPage(List<Chained> records, long lastSequence) {
  public AuditPage {
    records = List.copyOf(records);
  }

  /** A record with the chain before and after it. */
  public record Chained(AuditRecord record, ChainHead before, ChainHead after) {}

  /** From a record on, or from the oldest that is still held. */
  static AuditPage read(KeyValueStore store, long from, int limit) {
    long last = new StateReader(store).cluster().auditHead().sequence();
    List<Chained> records = new ArrayList<>();
    AuditRows.read(
        store,
        new JcaSha256(),
        Math.max(from, AuditRows.firstSequence(store)),
        (record, before, after) -> {
          records.add(new Chained(record, before, after));
          return records.size() < limit;
        });
    return new AuditPage(records, last);
  }
}
