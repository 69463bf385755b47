// SPDX-License-Identifier: Apache-2.0
/**
 * Bootstraps a new cluster, and brings a starting node into service.
 *
 * <p><b>A cluster is bootstrapped within one term.</b> Each leader offers a first secret of its
 * own. Members accept it only in their current term, and the bootstrap counts only in an entry of
 * that term. So no later leader can replace the secret.
 *
 * <p><b>A node opens its client port when it has caught up</b> ({@code StartupGate}). Until then
 * clients cannot connect, and try another node instead of waiting.
 */
@NullMarked
package io.quorumkeep.node.cluster.formation;

import org.jspecify.annotations.NullMarked;
