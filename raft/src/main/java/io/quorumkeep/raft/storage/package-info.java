// SPDX-License-Identifier: Apache-2.0
/**
 * Durable storage for what a member must not lose in a power failure.
 *
 * <p>{@link io.quorumkeep.raft.storage.HighWaterMark} remembers how far this node knows the log to
 * be committed, apart from the log, so that a log that lost its tail is noticed before it votes.
 * {@link io.quorumkeep.raft.storage.DurableDirectories} makes names of files durable, and refuses a
 * disk that is none. Neither knows Ratis.
 *
 * <p><b>A high-water mark is kept beside the log.</b> Ratis takes a damaged end of its log for a
 * torn write and cuts it off without a word. A node does not start with a log that is shorter than
 * what it knew to be committed.
 */
@NullMarked
package io.quorumkeep.raft.storage;

import org.jspecify.annotations.NullMarked;
