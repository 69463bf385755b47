// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.state.codec.ClusterFacts;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rejects client requests while the backlog of unexported audit records is at its limit.
 *
 * @param facts as of the last entry applied
 */
public record AuditBacklogLimit(Supplier<ClusterFacts> facts, long maxRecords)
    implements AdmissionControl {
  @Override
  public @Nullable RequestFailure check() {
    ClusterFacts now = facts.get();
    long waiting = now.auditHead().sequence() - now.publishedSequence();
    return waiting > maxRecords ? RequestFailure.AUDIT_OUTBOX_FULL : null;
  }
}
