// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.ElectionTimeouts;
import io.quorumkeep.raft.election.VoteRequest;
import io.quorumkeep.raft.election.VoteResponse;
import io.quorumkeep.raft.election.VoterState;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the {@link VoterState} from Ratis, and makes its decision durable. */
record Voter(ElectionState state, ElectionTimeouts timeouts, long incarnation) {
  private static final Logger LOG = LoggerFactory.getLogger(Voter.class);

  RequestVoteReplyProto answer(RequestVoteRequestProto message) throws IOException {
    VoteRequest request = VoteMessages.decode(message);
    return VoteMessages.reply(message, state.atomically(() -> decide(request)));
  }

  private VoteResponse decide(VoteRequest request) throws IOException {
    VoterState before = read();
    VoteResponse response = before.decide(request);
    if (response.term() > before.term()) {
      state.enter(response.term());
    }
    // A pre-vote leaves the timeout running, or a node that cannot win could hold up this one.
    if (response.granted() && !request.preVote()) {
      if (state.votedFor() == null) {
        LOG.info("voting for {} in term {}", request.candidate(), response.term());
      }
      state.vote(RaftPeerId.valueOf(request.candidate().value()));
    } else {
      state.persist();
    }
    return response;
  }

  private VoterState read() throws IOException {
    DivisionInfo info = state.division().getInfo();
    if (!info.isAlive()) {
      throw new IOException("this node is closing");
    }
    PeerId leader = state.leader();
    boolean hearsLeader =
        info.isLeader()
            || (leader != null
                && !info.isCandidate()
                && Candidate.silenceMillis(info) < timeouts.min().toMillis());
    return new VoterState(
        state.self(),
        incarnation,
        info.getCurrentTerm(),
        state.votedFor(),
        leader,
        hearsLeader,
        ElectionState.lastEntry(state.division()),
        state.isInstallingSnapshot());
  }
}
