// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the cluster itself: formation, membership, leader health, backup and restore.
 *
 * <p>Most controllers poll the replicated state and submit the one step that is missing. They keep
 * no state that matters, so a new leader continues where the last one stopped.
 */
@NullMarked
package io.quorumkeep.node.cluster;

import org.jspecify.annotations.NullMarked;
