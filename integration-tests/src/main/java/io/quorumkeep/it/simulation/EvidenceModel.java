// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.state.store.StateReader;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The statements for auditors as the {@link ReferenceModel} sees them. */
final class EvidenceModel implements AreaModel {
  /** The operations of the records that are kept forever, by their sequence. */
  private final Map<Long, String> kept = new TreeMap<>();

  @Override
  public Set<String> operations() {
    return Set.of(
        "SIGN_REPORT", "ACCEPT_CUSTODY", "END_CUSTODY", "RECORD_DRILL", "RECORD_ROOT_KEY");
  }

  @Override
  public String evaluate(AuditRecord record, SimRequest call) {
    long ended = new AuditRecordDetails(record).number("acceptance", 0);
    return ended == 0 || "ACCEPT_CUSTODY".equals(kept.get(ended)) ? "" : "INVALID_ARGUMENT";
  }

  @Override
  public void follow(AuditRecord record, SimRequest call) {
    if (!record.operation().equals("SIGN_REPORT")) {
      kept.put(record.sequence(), record.operation());
    }
  }

  @Override
  public Object expected() {
    return kept;
  }

  @Override
  public Object found(StateReader state) {
    Map<Long, String> found = new TreeMap<>();
    state
        .keptRecords(0, Integer.MAX_VALUE)
        .forEach(record -> found.put(record.sequence(), record.operation()));
    return found;
  }
}
