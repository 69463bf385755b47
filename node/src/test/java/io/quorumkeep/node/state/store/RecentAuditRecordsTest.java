// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentAuditRecordsTest {
  private final RecentAuditRecords recent = new RecentAuditRecords();

  @Test
  void givenItIsDisabled_whenRecordsAreAdded_thenNoneIsKept() {
    add(1, 3, "");

    assertThat(after(0)).isEmpty();
  }

  @Test
  void givenAGap_whenReading_thenItStopsThere() {
    recent.setEnabled(true);
    add(1, 3, "");
    add(4, 5, "");
    add(9, 10, "");

    assertThat(after(1)).containsExactly(2L, 3L, 4L, 5L);
    assertThat(after(5)).isEmpty();
    assertThat(after(8)).containsExactly(9L, 10L);
  }

  @Test
  void givenItIsFull_whenRecordsAreAdded_thenTheOldestAreDropped() {
    String large = "x".repeat((int) RecentAuditRecords.MAX_BYTES / 3);
    recent.setEnabled(true);
    add(1, 2, large);
    add(3, 4, large);

    assertThat(after(0)).isEmpty();
    assertThat(after(2)).containsExactly(3L, 4L);
  }

  private List<Long> after(long sequence) {
    List<Long> read = new ArrayList<>();
    boolean found =
        recent.readAfter(
            sequence,
            (record, before, after) -> {
              assertThat(before).isEqualTo(head(record.sequence() - 1));
              assertThat(after).isEqualTo(head(record.sequence()));
              return read.add(record.sequence());
            });
    assertThat(found).isEqualTo(!read.isEmpty());
    return read;
  }

  private void add(long first, long last, String detail) {
    recent.add(
        head(first - 1),
        LongStream.rangeClosed(first, last).mapToObj(at -> record(at, detail)).toList(),
        LongStream.rangeClosed(first, last).mapToObj(RecentAuditRecordsTest::head).toList());
  }

  private static ChainHead head(long sequence) {
    return new ChainHead(sequence, ChainHead.start().digest());
  }

  private static AuditRecord record(long sequence, String detail) {
    return new AuditRecord(
        sequence,
        0,
        1,
        1,
        "",
        "",
        "",
        "",
        "",
        0,
        new RequestId(1, sequence),
        AuditDecision.ALLOWED,
        "",
        List.of(new AuditRecord.Detail("text", detail)));
  }
}
