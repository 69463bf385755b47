// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import io.quorumkeep.backup.ArchivePosition;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far a restore replays the log: through the last entry that is within both limits. An entry is
 * atomic, so it is left out if any of its audit records is beyond the limit.
 */
public record RestorePoint(Instant time, long record) {
  /** No limit. */
  public static final RestorePoint END = new RestorePoint(Instant.MAX, Long.MAX_VALUE);

  private static final Pattern RECORD = Pattern.compile("record:([1-9][0-9]{0,17})");

  /**
   * Parses {@code record:N} or an RFC 3339 timestamp.
   *
   * @throws IllegalArgumentException if it is neither
   */
  public static RestorePoint parse(String text) {
    Matcher record = RECORD.matcher(text);
    if (record.matches()) {
      return new RestorePoint(END.time, Long.parseLong(record.group(1)));
    }
    try {
      return new RestorePoint(OffsetDateTime.parse(text).toInstant(), END.record);
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(
          "expected record:NUMBER, or a time with its zone such as 2026-05-04T03:00:00Z", e);
    }
  }

  boolean includes(ArchivePosition position) {
    return !position.time().isAfter(time) && position.auditSequence() <= record;
  }

  boolean isReachedBy(ArchivePosition position) {
    return !position.time().isBefore(time) || position.auditSequence() >= record;
  }

  @Override
  public String toString() {
    return record == END.record ? time.toString() : "record:" + record;
  }
}
