// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import io.quorumkeep.node.domain.audit.AuditRecord;
import java.time.Duration;
import java.time.Instant;

/** The decision to run without a safeguard for some time. Its audit record is its only form. */
public record GapAcceptance(
    String gap, String principal, String reason, Instant expiresAt, long sequence) {
  public static final Duration LONGEST = Duration.ofDays(366);

  /** Reads the record of an allowed {@code AcceptGap} request. */
  public static GapAcceptance of(AuditRecord record) {
    return new GapAcceptance(
        record.detail("gap"),
        record.principal(),
        record.detail("reason"),
        Instant.ofEpochMilli(record.timeMs()).plus(Duration.parse(record.detail("duration"))),
        record.sequence());
  }
}
