// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import org.jspecify.annotations.Nullable;

/**
 * What a member considers when it is asked for a vote.
 *
 * <p>The configuration is not part of it (section 4.1). This member may have missed the entry that
 * added the candidate, or the one that made itself a voter. The candidate knows whose votes count.
 *
 * @param incarnation a random number that it has drawn at its start
 * @param votedFor who got its vote in {@code term}
 * @param leader the leader of {@code term}, if it knows one
 * @param hearsLeader whether it leads, or has heard the leader within the shortest election timeout
 * @param installingSnapshot whether it has more entries than {@code last} shows
 */
public record VoterState(
    PeerId self,
    long incarnation,
    long term,
    @Nullable PeerId votedFor,
    @Nullable PeerId leader,
    boolean hearsLeader,
    LogPosition last,
    boolean installingSnapshot) {

  public VoteResponse decide(VoteRequest request) {
    boolean isUpToDate = !installingSnapshot && !last.isNewerThan(request.last());
    boolean granted =
        isUpToDate && (request.preVote() ? needsLeader(request) : hasVoteFor(request));
    // A granted pre-vote brings this member to the candidate's term. So nobody begins a term
    // before a quorum has reached the previous one, which TermSurvey relies on.
    boolean adoptsTerm = granted || !request.preVote();
    return new VoteResponse(
        self, incarnation, granted, adoptsTerm ? Math.max(term, request.term()) : term, last);
  }

  /** A node that was cut off, or removed, must not depose a leader that others still hear. */
  private boolean needsLeader(VoteRequest request) {
    return !hearsLeader || request.candidate().equals(leader);
  }

  private boolean hasVoteFor(VoteRequest request) {
    boolean isFree = leader == null && (votedFor == null || votedFor.equals(request.candidate()));
    return request.term() > term || (request.term() == term && isFree);
  }
}
