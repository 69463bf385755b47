// SPDX-License-Identifier: Apache-2.0
/**
 * Collects requests into entries of the log. It knows no key and decides nothing.
 *
 * <p>Read {@link io.quorumkeep.node.commit.GroupCommit} first. It puts requests into the open batch
 * and batches into entries. It gives each request its outcome after the entry was applied here.
 * Callers come in by {@link io.quorumkeep.node.commit.Submissions}, and the node itself by {@link
 * io.quorumkeep.node.commit.NodeCommands}.
 */
@NullMarked
package io.quorumkeep.node.commit;

import org.jspecify.annotations.NullMarked;
