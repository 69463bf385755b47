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
    ids(no).forEach(voter -> round.add(voter, new VoteResponse(voter, false, 4, at("4.7"))));
    ids(later).forEach(voter -> round.add(voter, new VoteResponse(voter, true, 6, at("4.7"))));

    assertThat(List.of(round.isWon(), round.isLost(), round.isOver()))
        .containsExactly(won, lost, over);
    assertThat(round.highestTerm()).isEqualTo(later.isEmpty() ? 5 : 6);
  }

  @Test
  void givenMissingVotes_whenListed_thenEachHasItsReason() {
    VoteCount round = round("abcdef>abcde");
    assertThat(round.awaited()).isEqualTo(ids("bcdef"));

    round.add(id("b"), new VoteResponse(id("x"), true, 5, at("4.7")));
    round.add(id("c"), new VoteResponse(id("c"), true, 6, at("4.7")));
    round.add(id("d"), new VoteResponse(id("d"), false, 5, at("4.8")));
    round.add(id("e"), new VoteResponse(id("e"), false, 5, at("4.7")));

    assertThat(round.request()).isEqualTo(new VoteRequest(id("a"), 5, at("4.7"), false));
    assertThat(round.awaited()).isEqualTo(ids("f"));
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
          # in force   | pre-vote | yes | no | asked again
          a            | false    | ''  | '' | ''
          abc          | false    | b   | '' | ''
          ab ab>abc    | false    | b   | '' | ''
          abc          | false    | bc  | a  | bc
          abc>bc bc    | false    | bc  | '' | bc
          abc abc>abcd | false    | bd  | '' | bd
          abcde        | false    | ce  | b  | ce
          abcde        | true     | ce  | '' | ''
          """)
  void givenRoundThatIsWon_whenSeveralOthersVoted_thenTheSameVotersMustConfirmOnce(
      String inForce, boolean preVote, String yes, String no, String askedAgain) {
    VoteCount round = grant(candidacy(inForce).round(5, preVote), yes);
    ids(no).forEach(voter -> round.refuse(voter, "says no"));

    Optional<VoteCount> confirmation = round.confirmation();

    assertThat(round.isWon()).isTrue();
    assertThat(confirmation.map(VoteCount::awaited).orElse(List.of())).isEqualTo(ids(askedAgain));
    assertThat(confirmation.isPresent()).isEqualTo(!askedAgain.isEmpty());
    confirmation.ifPresent(again -> {
      assertThat(again.request()).isEqualTo(round.request());
      assertThat(again.isWon()).isFalse();
      assertThat(grant(again, askedAgain).isWon()).isTrue();
      assertThat(again.confirmation()).isEmpty();
    });
  }

  @Test
  void givenVoterThatDoesNotConfirm_whenCounted_thenNoOtherTakesItsPlace() {
    VoteCount round = round("abcde");
    round.refuse(id("b"), "cannot be reached");
    VoteCount again = grant(round, "cd").confirmation().orElseThrow();

    grant(again, "c").refuse(id("d"), "has a new disk");

    assertThat(again.isLost()).isTrue();
    assertThat(again.missingVotes())
        .isEqualTo("b cannot be reached; d has a new disk; e did not respond in time");
  }

  private static VoteCount grant(VoteCount round, String voters) {
    ids(voters).forEach(voter -> round.add(voter, new VoteResponse(voter, true, 5, at("4.7"))));
    return round;
  }

  private static VoteCount round(String inForce) {
    return candidacy(inForce).round(5, false);
  }

  private static Candidacy candidacy(String inForce) {
    return new Candidacy(id("a"), configurations(inForce), at("4.7"), true, true, false);
  }
}
