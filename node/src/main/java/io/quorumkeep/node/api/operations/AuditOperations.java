// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.state.query.AuditQueries;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;

/** The operations of {@code AuditService}. */
public final class AuditOperations {
  private AuditOperations() {}

  public static OperationGroup<AuditQueries> group() {
    OperationGroup<AuditQueries> to = new OperationGroup<>();
    to.add(
        ListAuditRecordsRequest.getDefaultInstance(),
        ListAuditRecordsResponse.getDefaultInstance(),
        new ListAuditRecordsOperation());
    return to;
  }
}
