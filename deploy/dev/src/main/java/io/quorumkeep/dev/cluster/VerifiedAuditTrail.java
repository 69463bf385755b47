// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.audit.AuditChainVerifier;
import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.client.audit.ClaimedRecord;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import java.util.function.Consumer;

/** Reads the whole audit trail of a cluster, and verifies its chain on the way. */
public final class VerifiedAuditTrail {
  private static final int PAGE = 1_000;

  private VerifiedAuditTrail() {}

  /** Gives each record to {@code reader}, and fails at the first that breaks the chain. */
  public static ChainSummary read(QuorumkeepAdmin admin, Consumer<AuditRecord> reader) {
    AuditChainVerifier verifier = new AuditChainVerifier();
    ListAuditRecordsRequest.Builder request =
        ListAuditRecordsRequest.newBuilder().setFromSequence(1).setPageSize(PAGE);
    ListAuditRecordsResponse page;
    do {
      page = admin.listAuditRecords(request.build());
      for (ClaimedRecord claimed : ClaimedRecord.of(page)) {
        verifier
            .accept(claimed)
            .ifPresent(broken -> {
              throw new IllegalStateException("the chain of the audit trail: " + broken);
            });
        reader.accept(claimed.record());
      }
      request.setFromSequence(page.getNextSequence());
    } while (page.getNextSequence() <= page.getLastSequence());
    return verifier.summary();
  }
}
