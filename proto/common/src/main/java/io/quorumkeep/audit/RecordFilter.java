// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.ListAuditRecordsRequest;

/**
 * Which audit records a request asks for, apart from their times and numbers. Nodes evaluate by it,
 * and so do clients of a cluster that is too old to do that.
 */
public record RecordFilter(ListAuditRecordsRequest request) {
  /** Whether every record passes. */
  public boolean isEmpty() {
    return request.getPrincipal().isEmpty()
        && request.getResource().isEmpty()
        && request.getOperation().isEmpty()
        && request.getDecisionsCount() == 0;
  }

  /** Whether a record with these fields passes. */
  public boolean passes(String principal, String resource, String operation, Decision decision) {
    return (request.getPrincipal().isEmpty() || request.getPrincipal().equals(principal))
        && (request.getOperation().isEmpty() || request.getOperation().equals(operation))
        && (request.getDecisionsCount() == 0 || request.getDecisionsList().contains(decision))
        && (request.getResource().isEmpty() || isAtOrBelow(request.getResource(), resource));
  }

  private static boolean isAtOrBelow(String wanted, String resource) {
    return resource.startsWith(wanted)
        && (resource.length() == wanted.length() || resource.charAt(wanted.length()) == '/');
  }
}
