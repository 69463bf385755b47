// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a member may do between the loss of its disk and the moment at which it has caught
 * up. Not thread-safe.
 *
 * <p>The old disk may have held terms, votes and acknowledged entries. Without them, this member
 * could help elect a second leader in a term, or one that lacks committed entries, or could let a
 * deposed leader commit again.
 */
public final class DiskRecovery {
  private final PeerId self;
  private final TermSurvey survey;

  /** Where each member's log ended when it first reported. */
  private final Map<PeerId, LogPosition> logEnds = new HashMap<>();

  /**
   * Whether any member's first report has named this one as a voter. If none has, no election
   * depends on the old disk.
   */
  private boolean wasVoter;

  private @Nullable Findings findings;
  private @Nullable PeerId leader;
  private long leaderTerm;
  private long leaderCommit = -1;

  public DiskRecovery(PeerId self) {
    this.self = self;
    this.survey = new TermSurvey(self);
  }

  /** Takes the report that came from the address of {@code node}, where another node may listen. */
  public void onReport(PeerId node, TermReport report) {
    if (report.sender().equals(node)) {
      wasVoter |=
          !logEnds.containsKey(node)
              && report.configurations().stream().anyMatch(voters -> voters.contains(self));
      survey.add(report);
      onResponse(node, report.last());
    }
  }

  /** Notes that a node runs a build that cannot report. */
  public void onOlderBuild(PeerId node) {
    survey.addOlderBuild(node);
    onResponse(node, LogPosition.NONE);
  }

  /** Notes that every known node has responded or failed to. */
  public void onAllAsked() {
    if (survey.hasOnlyOlderBuilds()) {
      findings =
          new Findings(0, 0, LogPosition.NONE, /* fromAllVoters= */ false, /* needsVote= */ false);
    }
  }

  /** Notes an append that {@link #leaderRefusal} has allowed. */
  public void onAppend(PeerId sender, long term, long commitIndex) {
    if (term >= leaderTerm) {
      leader = sender;
      leaderTerm = term;
    }
    leaderCommit = Math.max(leaderCommit, commitIndex);
  }

  private void onResponse(PeerId node, LogPosition last) {
    logEnds.putIfAbsent(node, last);
    survey
        .findings()
        .ifPresent(found -> findings = findings == null ? found : findings.refinedBy(found));
  }

  public boolean knowsTerm() {
    return findings != null;
  }

  /** The voters according to the newest log, with their addresses. */
  public List<Peer> reportedVoters() {
    return survey.newest().map(TermReport::voters).orElse(List.of());
  }

  /** The voters that have not responded. */
  public List<PeerId> awaited() {
    return survey.awaited();
  }

  /** Why this member does not follow a leader of this term; empty if it does. */
  public Optional<String> leaderRefusal(long term) {
    if (findings == null) {
      return Optional.of("it has a new disk, and too few voters have told it the current term");
    }
    return term < findings.term()
        ? Optional.of("other voters are in term " + findings.term())
        : Optional.empty();
  }

  /**
   * Why this member does not consider a request; empty if it does.
   *
   * <p>One of two voters can never catch up, because the other cannot lead without its vote. It
   * need not if all other voters have reported, because it then knows a log that has every
   * committed entry. Among three or more it must not vote yet: a listener whose promotion no voter
   * has heard of may lead, and still count the old disk's acknowledgments.
   */
  public Optional<String> voteRefusal(VoteRequest request) {
    if (findings == null || !findings.needsVote()) {
      return Optional.of("it has a new or outdated disk, and must catch up with a leader first");
    }
    if (findings.last().isNewerThan(request.last())) {
      return Optional.of("another voter has a newer log");
    }
    return voteRefusal(request, forgottenTerm(findings));
  }

  /** The part of the rule that outlasts the recovery. */
  public static Optional<String> voteRefusal(VoteRequest request, long forgottenTerm) {
    return !request.preVote() && request.term() <= forgottenTerm
        ? Optional.of("it may have voted in this term with its previous disk")
        : Optional.empty();
  }

  /**
   * Decides whether the recovery is over. A leader's commit index may be too low until it has
   * committed an entry of its own term, so this member must have applied one.
   *
   * @return the last term in which this member must not vote; empty if it has not caught up
   */
  public OptionalLong caughtUp(LogPosition applied) {
    return findings != null
            && !findings.last().isNewerThan(applied)
            && leaderCommit >= 0
            && applied.index() >= leaderCommit
            && applied.term() >= leaderTerm
            && (leaderTerm > findings.term() || hasLeadersEntries(applied))
        ? OptionalLong.of(forgottenTerm(findings))
        : OptionalLong.empty();
  }

  /**
   * A leader from before the loss still counts the old disk's acknowledgments of uncommitted
   * entries.
   */
  private boolean hasLeadersEntries(LogPosition applied) {
    LogPosition end = logEnds.get(leader);
    return end != null && !end.isNewerThan(applied);
  }

  private long forgottenTerm(Findings found) {
    return Math.max(wasVoter ? found.voteTerm() : found.term(), leaderTerm);
  }
}
