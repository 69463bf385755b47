// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The candidate a has a response from b, and c is silent. */
class SplitVoteTest {
  private static final PeerId A = new PeerId("a");
  private static final PeerId B = new PeerId("b");

  @ParameterizedTest
  @CsvSource({
    "false, 7, 0, 700",
    "false, 7, 0.5, 475",
    "false, 7, 1, 250",
    "true, 7, 1, 700",
    "false, 8, 1, 700"
  })
  void givenRefusal_whenItIsForAnotherCandidate_thenTheWaitIsRandom(
      boolean preVote, long indexOfB, double random, long nanos) {
    VoteCount round =
        new VoteCount(
            new VoteRequest(A, 5, new LogPosition(4, 7), preVote),
            new Voters(Set.of(A, B, new PeerId("c")), Set.of()));

    round.add(B, new VoteResponse(B, 1, /* granted= */ false, 5, new LogPosition(4, indexOfB)));

    assertThat(round.timeoutNanos(500, 700, random)).isEqualTo(nanos);
  }
}
