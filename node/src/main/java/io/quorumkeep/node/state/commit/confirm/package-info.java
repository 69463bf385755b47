// SPDX-License-Identifier: Apache-2.0
/**
 * Compares this replica with the other voters, and holds results back until one of them has
 * computed the same. docs/internals/confirmation.md describes the protocol.
 *
 * <p>Nothing here may rely on the store, which is what is being checked. So the voters come from
 * Raft's configuration, and only a peer itself can say that its build does not compare.
 */
@NullMarked
package io.quorumkeep.node.state.commit.confirm;

import org.jspecify.annotations.NullMarked;
