// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.audit.export.AuditTrail;
import io.quorumkeep.node.audit.export.ExportedRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecentAuditRecordsTest {

  private final AuditTrail trail = new AuditTrail();
  private final RecentAuditRecords recent = new RecentAuditRecords();

  @BeforeEach
  void enable() {
    recent.setEnabled(true);
  }

  private RecentAuditRecords.Row row(int records, int bytes) {
    ChainHead before = trail.head();
    trail.append(records);
    List<ExportedRecord> added = trail.exported(before.sequence() + 1);
    return new RecentAuditRecords.Row(
        added.stream().map(ExportedRecord::record).toList(),
        Stream.concat(Stream.of(before), added.stream().map(ExportedRecord::head)).toList(),
        bytes);
  }

  private List<Long> read(long from) {
    List<Long> seen = new ArrayList<>();
    boolean found =
        recent.read(
            from,
            (record, before, after) -> {
              assertThat(before.sequence() + 1)
                  .isEqualTo(after.sequence())
                  .isEqualTo(record.sequence());
              return seen.add(record.sequence());
            });
    assertThat(found).isEqualTo(!seen.isEmpty());
    return seen;
  }

  @Test
  void givenRowsAroundAGap_whenRead_thenReadingStopsAtIt() {
    recent.add(row(2, 1));
    recent.add(row(2, 1));
    var unusedFromSnapshot = row(1, 1);
    recent.add(row(2, 1));

    assertThat(read(2)).containsExactly(2L, 3L, 4L);
    assertThat(read(5)).isEmpty();
    assertThat(read(6)).containsExactly(6L, 7L);
  }

  @Test
  void givenNobodyReads_whenEitherBoundIsExceeded_thenTheOldestAreForgotten() {
    recent.add(row(1, 1));
    recent.add(row(1, RecentAuditRecords.MAX_ROW_BYTES));
    assertThat(read(1)).isEmpty();

    recent.add(row(RecentAuditRecords.MAX_RECORDS, 0));
    assertThat(read(2)).isEmpty();
    assertThat(read(3)).hasSize(RecentAuditRecords.MAX_RECORDS);
  }

  @Test
  void givenALeaderThatStepsDown_whenRead_thenItHoldsNothing() {
    recent.add(row(1, 1));

    recent.setEnabled(false);
    recent.add(row(1, 1));

    assertThat(read(1)).isEmpty();
    assertThat(read(2)).isEmpty();
  }
}
