// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.audit.AuditChainVerifier;
import io.quorumkeep.client.audit.ChainSummary;
import io.quorumkeep.client.audit.JsonAuditRecords;
import io.quorumkeep.node.audit.export.AuditTrail;
import io.quorumkeep.node.audit.export.ExportedRecord;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The node that writes records and the client that verifies them know nothing of each other. */
class PublishedRecordsTest {
  @Test
  void givenWhatANodePublishes_whenVerified_thenEveryFieldIsBelieved() {
    AuditTrail trail = new AuditTrail();
    trail.append(50);
    JsonAuditRecords records = new JsonAuditRecords();
    AuditChainVerifier verifier = new AuditChainVerifier();

    for (ExportedRecord record : trail.exported(1)) {
      assertThat(verifier.accept(records.read(record.json()))).isEmpty();
    }

    assertThat(verifier.summary())
        .isEqualTo(
            new ChainSummary(
                50,
                1,
                50,
                HexFormat.of().formatHex(trail.head().digest()),
                /* startTrusted= */ false));
  }
}
