// SPDX-License-Identifier: Apache-2.0
/**
 * Who belongs to the cluster, as administrators decided it: who may come in, who is on the way, and
 * who has left for good. Who votes at this moment is in the configuration of the log; {@link
 * io.quorumkeep.node.domain.member.ReconfigurationStep} says how that follows.
 *
 * <p><b>Decisions about members and the configuration of the log are two things.</b> Administrators
 * decide who may come in and who leaves, and the replicated state keeps that ({@code
 * domain.member}). The leader compares it with the configuration of the log and takes one step at a
 * time ({@code ReconfigurationStep}). So a new leader goes on where the last one stopped, and a node that is
 * only down is never removed.
 */
@NullMarked
package io.quorumkeep.node.domain.member;

import org.jspecify.annotations.NullMarked;
