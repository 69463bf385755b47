// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.LogPosition;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The snapshot is of an older build, and ends at entry 9 of term 2. That term began at entry 5. */
class BaseConfigurationTest {
  private static final LogPosition SNAPSHOT = new LogPosition(2, 9);

  @ParameterizedTest
  @CsvSource({"2,5,known", "1,3,guess", "2,10,guess", "0,5,guess", "0,10,guess"})
  void givenStoredEntry_whenJudged_thenOnlyAnAppliedOneOfTheSnapshotsTermIsKnown(
      long term, long index, String expected) {
    assertStays(BaseConfiguration.stored(SNAPSHOT, entry(term, index)), expected);
  }

  @ParameterizedTest
  @CsvSource({"2,5,known", "2,8,known", "2,4,guess", "2,10,guess", "3,5,guess"})
  void givenSentEntry_whenJudged_thenOnlyTheLeadersOwnInsideTheSnapshotIsKnown(
      long leaderTerm, long index, String expected) {
    var chunk =
        InstallSnapshotRequestProto.newBuilder()
            .setLeaderTerm(leaderTerm)
            .setLastRaftConfigurationLogEntryProto(entry(0, index));
    chunk.getSnapshotChunkBuilder().getTermIndexBuilder().setTerm(2).setIndex(9);

    assertStays(
        BaseConfiguration.sent(
            chunk.build(), List.of(TermHistory.Span.of(2, 5), TermHistory.Span.of(3, 12))),
        expected);
  }

  private static void assertStays(BaseConfiguration base, String expected) {
    assertThat(
            List.of(
                base,
                base.at(new LogPosition(2, 30)),
                BaseConfiguration.stored(SNAPSHOT, base.entry())))
        .map(each -> each.isKnown() ? "known" : "guess")
        .containsOnly(expected);
  }

  private static LogEntryProto entry(long term, long index) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setConfigurationEntry(RaftConfigurationProto.getDefaultInstance())
        .build();
  }
}
