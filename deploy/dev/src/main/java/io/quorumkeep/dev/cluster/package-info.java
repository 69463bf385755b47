// SPDX-License-Identifier: Apache-2.0
/**
 * Clusters of real processes on loopback, with their own certificates, to be started, killed,
 * paused and restarted.
 *
 * <p>{@link io.quorumkeep.dev.cluster.LocalCluster} makes one in a directory; {@link
 * io.quorumkeep.dev.cluster.NodeProcess} is one of its nodes. Only processes that were started here
 * are ever signalled.
 */
@NullMarked
package io.quorumkeep.dev.cluster;

import org.jspecify.annotations.NullMarked;
