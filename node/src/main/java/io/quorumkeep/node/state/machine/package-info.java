// SPDX-License-Identifier: Apache-2.0
/**
 * The shell around the domain: the state machine that every node runs.
 *
 * <p>{@link io.quorumkeep.node.state.machine.ClusterStateMachine} takes a committed entry, {@link
 * io.quorumkeep.node.state.machine.CommandDispatcher} evaluates its commands one by one against
 * {@link io.quorumkeep.node.state.machine.WorkingState}, and {@link
 * io.quorumkeep.node.state.machine.EntryWriteSet} gathers what they did into one batch of the
 * store. This is the only code that both reads and writes the state, and it must do the same on
 * every node: no clock, no randomness, no unordered iteration.
 *
 * <p><b>Nothing that a build happens to know may decide.</b> Names of enum constants, all constants
 * of an enum, the wording of messages and the hash of a record's text differ between builds. The
 * state holds numbers and reasons; a replayed log with a recorded digest, and rules in {@code
 * ArchitectureTest}, find the next mistake.
 *
 * <p><b>Changes are remembered in the order of their request ids.</b> The ids of our client begin
 * with the time (UUID version 7), so the rows of one moment lie together. Any other UUID works too.
 */
@NullMarked
package io.quorumkeep.node.state.machine;

import org.jspecify.annotations.NullMarked;
