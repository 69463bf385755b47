// SPDX-License-Identifier: Apache-2.0
/**
 * The connections between members: TLS, addresses, the leader's appenders, and {@link
 * io.quorumkeep.raft.PeerChannel} on Ratis's gRPC server. It depends on {@code storage} and {@code
 * snapshot}, and decides nothing about elections.
 *
 * <p>Ratis would log an entry after each commit, with an fsync on each node. That is off. Followers
 * learn of a commit with the next entry, or from a heartbeat if other nodes wait ({@code
 * EagerCommitAppender}).
 */
@NullMarked
package io.quorumkeep.raft.ratis.transport;

import org.jspecify.annotations.NullMarked;
