// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;

/**
 * A voter's decision.
 *
 * @param incarnation differs after each restart of the voter. Builds up to 0.4 always give 0
 * @param term the voter's term after the request. It must be durable before the response is sent
 * @param last where the voter's log ends
 */
public record VoteResponse(
    PeerId voter, long incarnation, boolean granted, long term, LogPosition last) {}
