// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.kmip;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import java.util.List;

/** Looks in the audit trail for the revocation of a principal's grant. */
record RevocationSearch(QuorumkeepAdmin admin) {
  /** A call scans at most 200,000 records. */
  private static final int MAX_CALLS = 25;

  enum Result {
    FOUND,
    NONE,
    /** The trail is too long to read, or has lost its beginning. */
    UNKNOWN
  }

  Result of(String principal) {
    ListAuditRecordsRequest.Builder request =
        ListAuditRecordsRequest.newBuilder()
            .setNewestFirst(true)
            .setOperation("REVOKE_GRANT")
            .addDecisions(Decision.DECISION_ALLOWED)
            .setPageSize(1_000);
    for (int calls = 0; calls < MAX_CALLS; calls++) {
      ListAuditRecordsResponse page = admin.listAuditRecords(request.build());
      if (page.getRecordsList().stream().anyMatch(record -> endsAnAllow(record, principal))) {
        return Result.FOUND;
      }
      if (page.getNextSequence() == 0) {
        return hasFirstRecord() ? Result.NONE : Result.UNKNOWN;
      }
      request.setFromSequence(page.getNextSequence());
    }
    return Result.UNKNOWN;
  }

  private static boolean endsAnAllow(AuditRecord record, String principal) {
    List<String> details =
        record.getDetailsList().stream()
            .map(each -> each.getName() + "=" + each.getValue())
            .toList();
    return details.contains("principal=" + principal) && details.contains("effect=ALLOW");
  }

  private boolean hasFirstRecord() {
    return admin
        .listAuditRecords(ListAuditRecordsRequest.newBuilder().setPageSize(1).build())
        .getRecordsList()
        .stream()
        .anyMatch(record -> record.getSequence() == 1);
  }
}
