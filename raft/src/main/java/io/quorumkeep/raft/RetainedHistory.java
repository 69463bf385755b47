// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft;

/**
 * The history that a member still retains.
 *
 * @param snapshotIndex its only snapshot holds everything up to this index
 * @param firstLogIndex the first entry that its log files hold
 */
public record RetainedHistory(long snapshotIndex, long firstLogIndex) {}
