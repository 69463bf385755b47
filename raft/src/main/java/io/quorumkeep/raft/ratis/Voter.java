// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.config.ElectionTimeouts;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers requests for votes, by term and log alone.
 *
 * <p>The configuration plays no part (Ongaro's thesis, section 4.1). This member may have missed
 * the entry that added the candidate, or the one that made itself a voter. The candidate knows
 * whose votes count. A pre-vote changes nothing here, not even the timeout: a candidate that cannot
 * win would otherwise keep this member from becoming one.
 */
final class Voter {
  private static final Logger LOG = LoggerFactory.getLogger(Voter.class);

  private final ElectionState state;
  private final RaftServer.Division division;
  private final ElectionTimeouts timeouts;

  Voter(ElectionState state, ElectionTimeouts timeouts) {
    this.state = state;
    this.division = state.division();
    this.timeouts = timeouts;
  }

  /** Returns when the term and the vote are durable. */
  RequestVoteReplyProto answer(RequestVoteRequestProto request) throws IOException {
    RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    synchronized (division) {
      if (!division.getInfo().isAlive()) {
        throw new IOException("this node is closing");
      }
      boolean granted =
          request.getPreVote() ? preVote(candidate, request) : vote(candidate, request);
      return VoteMessages.reply(
          request, granted, division.getInfo().getCurrentTerm(), ElectionState.lastEntry(division));
    }
  }

  private boolean preVote(RaftPeerId candidate, RequestVoteRequestProto request) {
    return !hasLeaderOtherThan(candidate) && isUpToDate(request);
  }

  private boolean vote(RaftPeerId candidate, RequestVoteRequestProto request) throws IOException {
    DivisionInfo info = division.getInfo();
    long term = request.getCandidateTerm();
    if (term > info.getCurrentTerm()) {
      state.enter(term);
    }
    boolean granted =
        term == info.getCurrentTerm()
            && info.getLeaderId() == null
            && state.isVoteFreeFor(candidate)
            && isUpToDate(request);
    if (granted) {
      LOG.info("voting for {} in term {}", candidate, term);
      state.vote(candidate);
    } else {
      state.persist();
    }
    return granted;
  }

  private boolean isUpToDate(RequestVoteRequestProto request) {
    LogPosition own = ElectionState.lastEntry(division);
    return !state.isInstallingSnapshot() && !own.isNewerThan(VoteMessages.lastEntry(request));
  }

  /** A node that was cut off, or removed, must not depose a leader that others still hear. */
  private boolean hasLeaderOtherThan(RaftPeerId candidate) {
    DivisionInfo info = division.getInfo();
    RaftPeerId leader = info.getLeaderId();
    if (leader == null || leader.equals(candidate) || info.isCandidate()) {
      return false;
    }
    return info.isLeader() || Candidate.silenceMillis(info) < timeouts.min().toMillis();
  }
}
