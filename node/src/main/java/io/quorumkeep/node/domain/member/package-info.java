// SPDX-License-Identifier: Apache-2.0
/**
 * Cluster membership, as administrators decided it: who may join, who is in transition, and who has
 * left permanently. Who votes at this moment is in the Raft configuration; {@link
 * io.quorumkeep.node.domain.member.ReconfigurationStep} says how that follows.
 *
 * <p><b>Decisions about members and the Raft configuration are two things.</b> Administrators
 * decide who may come in and who leaves, and the replicated state keeps that ({@code
 * domain.member}). The leader compares it with the Raft configuration and takes one step at a time
 * ({@code ReconfigurationStep}). So a new leader goes on where the last one stopped, and a node
 * that is only down is never removed.
 */
@NullMarked
package io.quorumkeep.node.domain.member;

import org.jspecify.annotations.NullMarked;
