// SPDX-License-Identifier: Apache-2.0
/**
 * What nodes do by themselves: they found a cluster, let members in, compare clocks, carry out what
 * is due, erase, and seal.
 *
 * <p>Most parts are a {@link io.quorumkeep.node.upkeep.Loop} that looks at the replicated state and
 * asks the log for the one step that is missing. They remember nothing that matters, so another
 * leader goes on where the last one stopped.
 *
 * <p><b>A leader must be useful, not only alive.</b> Heartbeats also keep a leader that applies
 * nothing. {@code LeaderFitness} looks for reasons not to lead, on a thread of its own. While there
 * is one, the node says so in its readiness and hands leadership over.
 *
 * <p><b>A cluster is founded within one term.</b> Each leader offers a first secret of its own.
 * Members accept it only in their present term, and the bootstrap counts only in an entry of that
 * term. So no later leader can replace the secret.
 *
 * <p><b>A node opens its client plane when it has caught up</b> ({@code Opening}). Until then
 * clients find no connection and ask another node, instead of waiting.
 *
 * <p><b>The erasure coordinator passes a barrier before it destroys anything.</b> After a restart,
 * the state can be older than the secrets on disk. Without the barrier, the current secret could
 * look like an old one.
 */
@NullMarked
package io.quorumkeep.node.upkeep;

import org.jspecify.annotations.NullMarked;
