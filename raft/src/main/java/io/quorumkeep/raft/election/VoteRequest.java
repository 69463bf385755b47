// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;

/**
 * A candidate's request for a vote.
 *
 * @param term the candidate's current term. In a pre-vote, it has not been raised yet
 * @param last where the candidate's log ends
 */
public record VoteRequest(PeerId candidate, long term, LogPosition last, boolean preVote) {}
