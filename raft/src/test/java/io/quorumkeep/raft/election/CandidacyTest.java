// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import static io.quorumkeep.raft.election.Notation.at;
import static io.quorumkeep.raft.election.Notation.configurations;
import static io.quorumkeep.raft.election.Notation.id;
import static io.quorumkeep.raft.election.Notation.ids;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The candidate is a. */
class CandidacyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # in force | log  | intact | settled | first election | campaigns
          abc        | 1.1  | true   | true    | false          | true
          abc        | 1.1  | false  | true    | true           | false
          abc        | 1.1  | true   | false   | true           | false
          abc        | 0.-1 | true   | true    | false          | false
          abc        | 0.-1 | true   | true    | true           | true
          ''         | 1.1  | true   | true    | true           | false
          bc         | 1.1  | true   | true    | true           | false
          bc bc>abc  | 1.1  | true   | true    | false          | true
          abc>bc bc  | 1.1  | true   | true    | false          | true
          """)
  void givenMember_whenItsLeaderIsSilent_thenItCampaignsIfItMayBeAVoter(
      String inForce,
      String log,
      boolean intact,
      boolean settled,
      boolean first,
      boolean campaigns) {
    assertThat(
            new Candidacy(id("a"), configurations(inForce), at(log), intact, settled, first)
                .mayCampaign())
        .isEqualTo(campaigns);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # in force    | yes | no | later term | won   | lost  | over
          a             | ''  | '' | ''         | true  | false | true
          ab            | ''  | '' | ''         | false | false | false
          abc           | b   | '' | ''         | true  | false | true
          abc           | d   | '' | ''         | false | false | false
          abc           | ''  | b  | ''         | false | false | false
          abc           | ''  | bc | ''         | false | true  | true
          abc           | b   | '' | c          | false | true  | true
          abc           | ''  | '' | c          | false | true  | true
          abc           | b   | a  | ''         | false | false | false
          abc           | bc  | a  | ''         | true  | false | true
          abcd          | b   | '' | ''         | false | false | false
          abcd          | ''  | bc | ''         | false | true  | false
          abc abc>abcd  | b   | '' | ''         | false | false | false
          abc abc>abcd  | bd  | '' | ''         | true  | false | true
          ab ab>abc     | c   | b  | ''         | false | true  | true
          abc abc>bc bc | b   | '' | ''         | false | false | false
          abcd>abc abc  | b   | '' | ''         | true  | false | true
          """)
  void givenResponses_whenCounted_thenOnlyAQuorumOfTheLatestConfigurationWins(
      String inForce,
      String yes,
      String no,
      String later,
      boolean won,
      boolean lost,
      boolean over) {
    VoteCount round = round(inForce);

    grant(round, yes);
    ids(no).forEach(voter -> round.add(voter, new VoteResponse(voter, 1, false, 4, at("4.7"))));
    ids(later).forEach(voter -> round.add(voter, new VoteResponse(voter, 1, true, 6, at("4.7"))));

    assertThat(List.of(round.isWon(), round.isLost(), round.isOver()))
        .containsExactly(won, lost, over);
    assertThat(round.highestTerm()).isEqualTo(later.isEmpty() ? 5 : 6);
  }

  @Test
  void givenMissingVotes_whenListed_thenEachHasItsReason() {
    VoteCount round = round("abcdef>abcde");

    round.add(id("b"), new VoteResponse(id("x"), 1, true, 5, at("4.7")));
    round.add(id("c"), new VoteResponse(id("c"), 1, true, 6, at("4.7")));
    round.add(id("d"), new VoteResponse(id("d"), 1, false, 5, at("4.8")));
    round.add(id("e"), new VoteResponse(id("e"), 1, false, 5, at("4.7")));

    assertThat(round.request()).isEqualTo(new VoteRequest(id("a"), 5, at("4.7"), false));
    assertThat(round.others()).isEqualTo(ids("bcdef"));
    assertThat(round.missingVotes().split("; ", -1))
        .containsExactly(
            "b is not at its address, where x responds",
            "c is in a later term",
            "d has a newer log",
            "e follows a leader or another candidate",
            "f did not respond in time");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # in force   | pre-vote | yes | needs confirmation
          a            | false    | ''  | false
          abc          | false    | b   | false
          ab ab>abc    | false    | b   | false
          abc>bc bc    | false    | bc  | true
          abc abc>abcd | false    | bd  | true
          abcde        | false    | ce  | true
          abcdefg      | false    | ceg | true
          abcde        | true     | ce  | false
          """)
  void givenRoundThatIsWon_whenSeveralOthersVoted_thenItNeedsConfirmation(
      String inForce, boolean preVote, String yes, boolean needsConfirmation) {
    VoteCount round = grant(candidacy(inForce).round(5, preVote), yes);

    assertThat(round.isWon()).isTrue();
    assertThat(round.confirmation().map(VoteCount::request))
        .isEqualTo(needsConfirmation ? Optional.of(round.request()) : Optional.empty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # in force | voted | votes again | after a restart | won
          abcde      | cd    | cd          | ''              | true
          abcde      | cd    | bcd         | e               | true
          abcde      | cd    | ''          | ''              | false
          abcde      | cd    | bce         | ''              | false
          abcde      | cd    | c           | d               | false
          abcdefg    | bcd   | cd          | ''              | false
          abcd>abc   | bd    | b           | ''              | false
          """)
  void givenConfirmation_whenCounted_thenOnlyVotesThatWereHeldThroughoutCount(
      String inForce, String voted, String again, String restarted, boolean won) {
    VoteCount round = grant(round(inForce), voted).confirmation().orElseThrow();

    grant(round, again);
    ids(restarted).forEach(id -> round.add(id, new VoteResponse(id, 2, true, 5, at("4.7"))));

    assertThat(round.isWon()).isEqualTo(won);
    assertThat(round.confirmation()).isEmpty();
    ids(restarted)
        .forEach(id ->
            assertThat(round.missingVotes()).contains(id + " voted late, or has restarted since"));
  }

  @Test
  void givenConfirmation_whenAVoterRefuses_thenItsOwnReasonIsListed() {
    VoteCount round = grant(round("abcde"), "cd").confirmation().orElseThrow();

    round.add(id("b"), new VoteResponse(id("b"), 1, false, 5, at("4.8")));

    assertThat(round.missingVotes()).startsWith("b has a newer log;");
  }

  private static VoteCount grant(VoteCount round, String voters) {
    ids(voters).forEach(voter -> round.add(voter, new VoteResponse(voter, 1, true, 5, at("4.7"))));
    return round;
  }

  private static VoteCount round(String inForce) {
    return candidacy(inForce).round(5, false);
  }

  private static Candidacy candidacy(String inForce) {
    return new Candidacy(id("a"), configurations(inForce), at("4.7"), true, true, false);
  }
}
