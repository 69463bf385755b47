// SPDX-License-Identifier: Apache-2.0
/**
 * Fault injection for clusters of real processes, and the invariants that must still hold.
 *
 * <p>{@link io.quorumkeep.it.chaos.RetrievalLoad} calls a cluster while {@link
 * io.quorumkeep.it.chaos.NodeFault} kills or pauses its nodes and {@link
 * io.quorumkeep.it.chaos.MembershipDriver} changes who belongs to it. {@link
 * io.quorumkeep.it.chaos.ChaosInvariants} then compares what callers got with the audit trail.
 * Tests use these parts for short stories, and {@link io.quorumkeep.it.chaos.ChaosMain} for long
 * runs.
 */
@NullMarked
package io.quorumkeep.it.chaos;

import org.jspecify.annotations.NullMarked;
