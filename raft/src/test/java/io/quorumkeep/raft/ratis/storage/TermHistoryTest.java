// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.ratis.storage.TermHistory.Span;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class TermHistoryTest {
  @Test
  void givenCommittedTerms_whenComparedWithAnotherLog_thenOnlyAForkConflicts() {
    Span second = new Span(2, 0, 9, 22);
    Span fourth = new Span(4, 10, 19, 44);
    TermHistory history = new TermHistory();
    history.record(second);
    history.record(fourth);

    assertThat(TermHistory.decode(ByteBuffer.wrap(history.encode())))
        .containsExactly(second, fourth);
    assertThat(history.conflictWith(Span.of(2, 9))).isNull();
    assertThat(history.conflictWith(new Span(4, 15, 30, 44))).isNull();
    assertThat(history.conflictWith(Span.of(5, 20))).isNull();
    assertThat(history.conflictWith(Span.of(5, 19))).isEqualTo(fourth);
    assertThat(history.conflictWith(Span.of(2, 10))).isEqualTo(fourth);
    assertThat(history.conflictWith(Span.of(3, 9))).isEqualTo(second);
    assertThat(history.conflictWith(new Span(4, 10, 19, 45)))
        .as("a second leader")
        .isEqualTo(fourth);
  }
}
