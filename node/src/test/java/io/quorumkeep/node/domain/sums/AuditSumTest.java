// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.sums;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.lease.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditSumTest {
  @Test
  void givenLongLeaseBeforeAShortOne_whenSummedInAnyOrder_thenTheLaterEndIsKept() {
    AuditSum lasting = use(1, Lease.detail(Duration.ofHours(1)));
    Instant end = Instant.ofEpochMilli(1).plus(Duration.ofHours(1));

    for (AuditSum other : List.of(use(2, Lease.detail(Duration.ofMinutes(1))), use(2))) {
      assertThat(lasting.plus(other).leaseEnd()).isEqualTo(end);
      assertThat(other.plus(lasting).leaseEnd()).isEqualTo(end);
    }
  }

  private static AuditSum use(long sequence, AuditRecord.Detail... details) {
    return AuditSum.of(
        new AuditRecord(
            sequence,
            /* timeMs= */ sequence,
            1,
            1,
            "node-1",
            "shop",
            "",
            "GENERATE_DATA_KEY",
            "namespaces/pay/keys/card",
            1,
            new RequestId(0, 0),
            AuditDecision.ALLOWED,
            "",
            List.of(details)));
  }
}
