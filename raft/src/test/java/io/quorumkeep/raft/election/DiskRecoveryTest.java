// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import static io.quorumkeep.raft.election.Notation.at;
import static io.quorumkeep.raft.election.Notation.id;
import static io.quorumkeep.raft.election.Notation.ids;
import static io.quorumkeep.raft.election.Notation.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.PeerId;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The member a has lost its disk. A report that is only a name is from a build that cannot report.
 */
class DiskRecoveryTest {
  private final DiskRecovery recovery = new DiskRecovery(id("a"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # reports                    | awaited
          ''                           | ''
          b 5 4.7 abc                  | c
          b 5 4.7 abc, x 5 4.7 abc     | c
          b 5 4.7 abcde, c 5 4.7 abcde | de
          b 5 4.7 abcde, c             | de
          b 5 4.7 abc, c 5 4.8 abcde   | de
          c 5 4.8 abcde, b 5 4.7 abc   | de
          b 5 4.7 ab ab>abc            | c
          b 5 4.7 abc abc>ab           | c
          """)
  void givenQuorumWithoutAReport_whenALeaderCalls_thenItIsRefused(String reports, String awaited) {
    hear(reports);

    assertThat(recovery.knowsTerm()).isFalse();
    assertThat(recovery.leaderRefusal(99).orElseThrow()).contains("too few voters");
    assertThat(recovery.awaited()).isEqualTo(ids(awaited));
    recovery.onAppend(id("b"), 9, 9);
    assertThat(recovery.caughtUp(at("9.9"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # reports                                  | follows from | votes after
          b 5 4.7 ab                                 | 5            | 5
          b 5 4.7 abc, c 6 4.6 abc                   | 6            | 6
          x 9 4.7 abc, b 5 4.7 abc, c 5 4.7 abc      | 5            | 5
          b 5 4.7 abc, c                             | 5            | 5
          b, c                                       | 0            | 0
          b 5 4.7 ab, b 8 8.9 ab                     | 5            | 5
          # A silent node may be a candidate in the next term.
          b 5 4.7 abcd, c 5 4.7 abcd                 | 5            | 6
          b 5 4.7 abcd, c 5 4.7 abcd, c 8 4.7 abcd   | 5            | 6
          b 5 4.7 abcd, c 5 4.7 abcd, d 5 4.7 abcd   | 5            | 5
          b 5 4.7 abcd, c 5 4.7 abcd, d 6 4.7 abcd   | 6            | 6
          b 5 4.7 abc, c 5 3.7 abc>abcd              | 5            | 6
          d 6 3.7 abc>abcd, b 5 4.7 abc, c 5 4.7 abc | 5            | 6
          # That does not concern a node that joins.
          b 5 4.7 bcd, c 5 4.7 bcd, b 5 5.9 abcd     | 5            | 5
          b 5 4.7 bcd bcd>abcd, c 5 4.7 bcd          | 5            | 6
          """)
  void givenReportsFromEveryQuorum_whenItCatchesUp_thenItRulesOutTheOldDisksTerms(
      String reports, long term, long forgotten) {
    hear(reports);

    assertThat(recovery.knowsTerm()).isTrue();
    assertThat(recovery.leaderRefusal(term - 1)).hasValue("other voters are in term " + term);
    assertThat(recovery.leaderRefusal(term)).isEmpty();
    recovery.onAppend(id("b"), term, 0);
    assertThat(recovery.caughtUp(at("6.8"))).hasValue(forgotten);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # reports                                    | term | log | pre-vote | refusal
          ''                                           | 9    | 9.9 | false    | must catch up
          b                                            | 9    | 9.9 | false    | must catch up
          b 5 4.7 abc, c                               | 9    | 9.9 | true     | must catch up
          b 5 4.7 abcd, c 5 4.7 abcd                   | 9    | 9.9 | false    | must catch up
          b 5 4.7 ab                                   | 4    | 4.7 | false    | previous disk
          b 5 4.7 ab                                   | 5    | 4.7 | false    | previous disk
          b 5 4.7 ab                                   | 5    | 4.7 | true     | ^$
          b 5 4.7 ab                                   | 6    | 4.7 | false    | ^$
          x 5 4.9 ab, b 5 4.7 ab                       | 6    | 4.7 | false    | ^$
          x 5 4.9 ab, b 5 4.7 ab                       | 6    | 4.6 | false    | newer log
          # The others can elect a leader by themselves, unless they have since removed one.
          b 5 4.7 abc, c 5 4.7 abc                     | 6    | 4.7 | false    | must catch up
          b 5 4.7 abc, c 5 4.7 abc, b 5 5.8 abc abc>ab | 6    | 5.8 | false    | ^$
          # c is being promoted.
          b 5 4.7 ab ab>abc                            | 7    | 4.7 | false    | must catch up
          b 5 4.7 ab ab>abc, c 5 4.7 ab ab>abc         | 6    | 4.7 | false    | ^$
          b 5 4.7 ab>abc, c 5 4.8 ab>abc               | 6    | 4.7 | false    | newer log
          b 5 4.7 ab>abc, c 5 4.8 ab>abc abc           | 6    | 4.8 | false    | must catch up
          # The silent c is being removed, and every quorum has b once the joint entry is committed.
          b 5 4.7 abc>ab ab                            | 7    | 4.7 | false    | ^$
          b 5 4.7 abc>ab                               | 7    | 4.7 | false    | ^$
          b 5 4.7 abc>ab ab                            | 6    | 4.7 | false    | previous disk
          b 5 4.7 abc>ab ab                            | 7    | 4.6 | false    | newer log
          b 5 4.7 abc abc>ab                           | 7    | 4.7 | false    | must catch up
          # Where three remain, the silent d may still lead and commit with one of them.
          b 5 4.7 abcd>abc abc>ab, c 5 4.7 abc         | 7    | 4.7 | false    | must catch up
          # A listener's report does not replace what the voter itself knows.
          x 5 4.9 abc>ab, b 5 4.7 abc abc>ab           | 7    | 4.7 | false    | must catch up
          """)
  void givenNoLeader_whenAskedForAVote_thenItNeedsAllReportsAndANewTerm(
      String reports, long term, String log, boolean preVote, String refusal) {
    hear(reports);

    assertThat(recovery.voteRefusal(new VoteRequest(id("b"), term, at(log), preVote)).orElse(""))
        .containsPattern(refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # leader | its term | its commit | later reports  | applied | votes after
          b        | 5        | 6          | ''             | 5.7     | 6
          b        | 5        | 6          | ''             | 5.6     |
          b        | 5        | -1         | ''             | 5.7     |
          b        | 5        | 8          | ''             | 5.7     |
          b        | 5        | 8          | ''             | 5.8     | 6
          e        | 7        | 6          | ''             | 5.7     |
          e        | 7        | 6          | ''             | 7.8     | 7
          # The old disk may have acknowledged entries that only its leader knows of.
          e        | 5        | 6          | ''             | 5.9     |
          e        | 5        | 6          | e 5 5.9 abcdef | 5.8     |
          e        | 5        | 6          | e 5 5.9 abcdef | 5.9     | 6
          e        | 5        | 6          | e              | 5.7     | 6
          """)
  void givenLeader_whenEntriesAreApplied_thenItVotesOnceItHasAllThatTheOldDiskMayHaveHad(
      PeerId leader,
      long term,
      long commit,
      String later,
      String applied,
      @Nullable Long forgotten) {
    hear("b 5 5.6 abcdef, c 5 5.7 abcdef, d 5 5.6 abcdef, " + later);

    recovery.onAppend(leader, term, commit);
    recovery.onAppend(id("c"), term - 1, -1);

    assertThat(recovery.caughtUp(at(applied)))
        .isEqualTo(forgotten == null ? OptionalLong.empty() : OptionalLong.of(forgotten));
  }

  @Test
  void givenLaterReportOfAHigherTerm_whenFindingsAreRefined_thenNoVoteInThatTermIsAllowed() {
    Findings first = new Findings(5, 6, at("4.7"), false, false);

    assertThat(first.refinedBy(new Findings(9, 9, at("4.7"), true, false)).voteTerm()).isEqualTo(9);
  }

  @ParameterizedTest
  @CsvSource({
    "ab>abc, true",
    "ab>a, true",
    "abc>abcd, true",
    "abcd>abc, true",
    "abc>ab, false",
    "a>ab, false",
    "a, false",
    "abc>abc, false",
    "abc>abd, false"
  })
  void givenUncommittedChange_whenALeaderIsElected_thenItUndoesWhatOldVotersCouldMiss(
      String configuration, boolean undoes) {
    assertThat(Notation.voters(configuration).mustUndoIfUncommitted()).isEqualTo(undoes);
  }

  @Test
  void givenAnotherNodeAtAVotersAddress_whenItReports_thenThatDoesNotCount() {
    TermReport report = report("b 5 4.7 ab");

    recovery.onReport(id("c"), report);
    assertThat(recovery.reportedVoters()).isEmpty();

    recovery.onReport(id("b"), report);
    assertThat(recovery.reportedVoters()).isEqualTo(report.voters());
  }

  @Test
  void givenVoterThatCannotReport_whenAListenerHasMore_thenThatMayBeCommitted() {
    hear("x 5 5.9 abc, b 5 5.7 abc, c");

    recovery.onAppend(id("b"), 5, 7);

    assertThat(recovery.caughtUp(at("5.7"))).isEmpty();
  }

  private void hear(String reports) {
    for (String each : Notation.words(reports, ",").toList()) {
      if (each.length() == 1) {
        recovery.onOlderBuild(id(each));
      } else {
        recovery.onReport(report(each).sender(), report(each));
      }
    }
    recovery.onAllAsked();
  }
}
