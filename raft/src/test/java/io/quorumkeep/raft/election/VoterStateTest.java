// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import static io.quorumkeep.raft.election.Notation.at;
import static io.quorumkeep.raft.election.Notation.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.PeerId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The voter a is in term 5, and its log ends at 4.7. The candidate is b. */
class VoterStateTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # term | log | voted for | leader | granted | term after
          6      | 4.7 |           |        | true    | 6
          6      | 4.7 | c         | c      | true    | 6
          5      | 4.7 |           |        | true    | 5
          5      | 4.7 | b         |        | true    | 5
          5      | 4.7 | c         |        | false   | 5
          5      | 4.7 | a         |        | false   | 5
          5      | 4.7 |           | c      | false   | 5
          4      | 4.7 |           |        | false   | 5
          6      | 4.8 |           |        | true    | 6
          6      | 5.1 |           |        | true    | 6
          6      | 4.6 |           |        | false   | 6
          6      | 3.9 |           |        | false   | 6
          """)
  void givenVoteRequest_whenDecided_thenOneCandidateWithACompleteLogGetsTheVoteOfATerm(
      long term,
      String log,
      @Nullable PeerId votedFor,
      @Nullable PeerId leader,
      boolean granted,
      long after) {
    VoterState voter =
        new VoterState(id("a"), 1, 5, votedFor, leader, leader != null, at("4.7"), false);

    assertThat(voter.decide(new VoteRequest(id("b"), term, at(log), false)))
        .isEqualTo(new VoteResponse(id("a"), 1, granted, after, at("4.7")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # term | log | leader | hears it | granted | term after
          5      | 4.7 |        | false    | true    | 5
          4      | 4.7 |        | false    | true    | 5
          7      | 4.7 |        | false    | true    | 7
          7      | 4.6 |        | false    | false   | 5
          7      | 4.7 | c      | true     | false   | 5
          7      | 4.7 | a      | true     | false   | 5
          5      | 4.7 | c      | false    | true    | 5
          5      | 4.7 | b      | true     | true    | 5
          """)
  void givenPreVote_whenDecided_thenOnlyAVoterWithoutALeaderGrantsItAndAdoptsTheTerm(
      long term, String log, @Nullable PeerId leader, boolean hears, boolean granted, long after) {
    VoterState voter = new VoterState(id("a"), 1, 5, id("c"), leader, hears, at("4.7"), false);

    assertThat(voter.decide(new VoteRequest(id("b"), term, at(log), true)))
        .isEqualTo(new VoteResponse(id("a"), 1, granted, after, at("4.7")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void givenSnapshotThatIsBeingInstalled_whenAsked_thenRefused(boolean preVote) {
    VoterState voter = new VoterState(id("a"), 1, 5, null, null, false, at("4.7"), true);

    assertThat(voter.decide(new VoteRequest(id("b"), 6, at("5.9"), preVote)).granted()).isFalse();
  }
}
