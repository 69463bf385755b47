// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.election.TermReport;
import io.quorumkeep.raft.election.VoteRequest;
import io.quorumkeep.raft.election.Voters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoteGuardTest {
  private static final PeerId SELF = new PeerId("n1");
  private static final PeerId OTHER = new PeerId("n2");

  @TempDir private Path directory;

  @Test
  void givenNewDisk_whenItCatchesUpAndRestarts_thenItNeverVotesInATermOfTheOldDisk()
      throws IOException {
    assertThat(new VoteGuard(SELF, directory, false).isNew()).isTrue();
    VoteGuard guard = restart();

    for (long term : List.of(9L, 10L)) {
      assertThat(restart().isNew()).isTrue();
      LogPosition last = new LogPosition(term, 7);
      guard.update(recovery ->
          recovery.onReport(
              OTHER,
              new TermReport(
                  OTHER,
                  term,
                  last,
                  List.of(new Voters(Set.of(SELF, OTHER), Set.of())),
                  List.of())));
      assertVotesAfter(guard, last);

      guard.update(recovery -> recovery.onAppend(OTHER, term, 7));
      assertThat(guard.poll(last)).isTrue();
      assertVotesAfter(guard, last);
      assertVotesAfter(restart(), last);
      assertThat(directory.toFile().list()).containsExactly("no-vote-through-" + term);

      guard.suspend("it was rolled back");
    }
  }

  @Test
  void givenNewCluster_whenItBegins_thenNoTermIsRuledOut() throws IOException {
    new VoteGuard(SELF, directory, false).begin();

    assertVotesAfter(restart(), LogPosition.NONE);
    assertThat(directory).isEmptyDirectory();
  }

  private VoteGuard restart() throws IOException {
    return new VoteGuard(SELF, directory, true);
  }

  private static void assertVotesAfter(VoteGuard guard, LogPosition last) {
    assertThat(guard.refusal(new VoteRequest(OTHER, last.term(), last, false)).orElseThrow())
        .contains("previous disk");
    assertThat(guard.refusal(new VoteRequest(OTHER, last.term() + 1, last, false))).isEmpty();
  }
}
