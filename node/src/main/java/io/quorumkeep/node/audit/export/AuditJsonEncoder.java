// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import io.quorumkeep.audit.ActivityJson;
import io.quorumkeep.audit.CoveredFields;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Makes records ready to go out, in the form that {@link ActivityJson} gives them.
 *
 * <p>Writes some hundred thousand records a second, and one thread at a time.
 */
public final class AuditJsonEncoder {
  private final ActivityJson json;

  public AuditJsonEncoder(AuditChainId chain) {
    this.json = new ActivityJson(chain.clusterId(), chain.group());
  }

  /** Makes a record ready to go out; {@code before} and {@code after} are the chain around it. */
  public ExportedRecord export(AuditRecord record, ChainHead before, ChainHead after) {
    return new ExportedRecord(
        record, after, json.write(covered(record), before.digest(), after.digest()));
  }

  private static CoveredFields covered(AuditRecord record) {
    List<CoveredFields.Detail> details = new ArrayList<>(record.details().size());
    for (AuditRecord.Detail detail : record.details()) {
      details.add(new CoveredFields.Detail(detail.name(), detail.value()));
    }
    return new CoveredFields(
        record.sequence(),
        record.timeMs(),
        record.raftTerm(),
        record.raftIndex(),
        record.node(),
        record.principal(),
        record.source(),
        record.operation(),
        record.resource(),
        record.version(),
        new UUID(record.requestId().high(), record.requestId().low()),
        record.decision().number(),
        record.reason(),
        details);
  }
}
