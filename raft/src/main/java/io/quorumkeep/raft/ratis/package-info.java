// SPDX-License-Identifier: Apache-2.0
/**
 * The adapter to Apache Ratis, and the only code that imports it.
 *
 * <p>{@link io.quorumkeep.raft.ratis.RatisNode} starts a member. What it is made of: {@code
 * StartupRecovery} looks at the disk before anything can vote; {@code RatisStateMachine} feeds
 * committed entries to the {@link io.quorumkeep.raft.ReplicatedStateMachine}; {@code RatisLog}
 * proposes in process, without a client; {@code PeerAuthorizer} decides who may speak to this node.
 * {@code RatisProperties} are the settings that correctness rests on.
 *
 * <p>Ratis brings its own copies of gRPC and protobuf; they do not leave this package and those
 * below it.
 *
 * <p>No Raft message reaches Ratis directly. {@code RaftMessageFilter} refuses what a member with a
 * new or outdated disk must not take. {@code Elections} then handles votes, by the rules in {@code
 * io.quorumkeep.raft.election}, and {@code LeaderMessages} handles appends and snapshots. They
 * change Ratis's role, term and configuration only through {@code ElectionState}.
 *
 * <p><b>Files of the store are read again, round after round</b> ({@code SnapshotScrubber}). Damage
 * on the disk is found while other members still have sound copies.
 *
 * <p><b>Elections are ours</b> ({@code Elections}). Ratis only times a silent leader out. {@code
 * Candidate} and {@code Voter} follow Ongaro's thesis, so that an election ends at every step of a
 * change of members. {@code ElectionState} is their only way into Ratis.
 *
 * <p><b>A member with a new disk neither votes nor follows</b> ({@code VoteGuard}). It may have
 * forgotten a term, a vote, or entries that only one other member has. It follows once enough
 * voters have told it the term ({@code TermDiscovery}), and votes when it has what a leader had
 * committed. Where all first members are new, there is nothing to forget.
 *
 * <p><b>What a node says is on its disk first</b> ({@code RatisStorageDirectory}). Ratis forces
 * files, but no directory, so a power cut could take back a vote, a term or the name of a log file.
 * The node stands in for Ratis where a vote is written, and forces the directory before a vote or
 * an entry counts. That works on every file system. A node refuses to start only where nothing is
 * durable, such as in memory.
 */
@NullMarked
package io.quorumkeep.raft.ratis;

import org.jspecify.annotations.NullMarked;
