// SPDX-License-Identifier: Apache-2.0
/**
 * The rules of an election, as functions of plain values. Nothing here uses Ratis, a clock, a file
 * or a thread, so each rule is tested by a table.
 *
 * <p>{@code VoterState} decides a vote, {@code Candidacy} who may campaign, and {@code VoteCount}
 * who has won. {@code TermSurvey} and {@code DiskRecovery} decide what a member may do after it has
 * lost its disk. Section numbers refer to Ongaro's thesis.
 */
@NullMarked
package io.quorumkeep.raft.election;

import org.jspecify.annotations.NullMarked;
