// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.config.LogLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");
  private static final LogLimits LIMITS = new LogLimits(300, 64 << 10, 1);

  @Test
  void givenThreeMembers_whenTheLogGrows_thenEachHasItsTurnAfterAnother() {
    assertThat(snapshots("a", -1, 1)).containsExactly(300L, 600L, 900L);
    assertThat(snapshots("b", -1, 1)).containsExactly(400L, 700L, 1000L);
    assertThat(snapshots("c", -1, 1)).containsExactly(500L, 800L);
  }

  @Test
  void givenSnapshotOfTheLeader_whenTheLogGrows_thenTheMemberIsSoonBackInItsTurn() {
    assertThat(snapshots("b", 350, 1)).containsExactly(400L, 700L, 1000L);
  }

  @Test
  void givenNodeThatIsNoMemberYet_whenTheLogGrows_thenItTakesSnapshotsToo() {
    assertThat(snapshots("d", -1, 1)).containsExactly(300L, 600L, 900L);
  }

  @Test
  void givenLargeEntries_whenTheLogHasManyFiles_thenASnapshotIsTakenEarlier() {
    assertThat(snapshots("a", -1, 64 << 10)).startsWith(63L, 127L, 191L);
    assertThat(snapshots("b", -1, 64 << 10)).startsWith(85L, 171L, 257L);
  }

  private static List<Long> snapshots(String member, long newest, int entryBytes) {
    SnapshotSchedule turns = new SnapshotSchedule(member, () -> MEMBERS, LIMITS);
    List<Long> taken = new ArrayList<>();
    long last = newest;
    for (long index = newest + 1; index <= 1000; index++) {
      if (turns.isDue(last, index, entryBytes)) {
        taken.add(index);
        last = index;
      }
    }
    return taken;
  }
}
