// SPDX-License-Identifier: Apache-2.0
/**
 * Copies of all state: given out by a node that works, and taken as the beginning of another
 * cluster.
 *
 * <p>{@link io.quorumkeep.node.backup.Backups} gives out the rows of one moment, encrypted. {@link
 * io.quorumkeep.node.backup.Succession} turns the state of one cluster into that of the next,
 * whether the rows came from a backup or from the disk of a member that is left.
 */
@NullMarked
package io.quorumkeep.node.backup;

import org.jspecify.annotations.NullMarked;
