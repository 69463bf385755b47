// SPDX-License-Identifier: Apache-2.0
/**
 * Heals a replica whose data is corrupt or has diverged. Detection belongs elsewhere.
 *
 * <p><b>The whole replica is replaced, not single blocks.</b> Files differ between nodes, and an
 * empty node already knows how to catch up without a vote.
 *
 * <p><b>A fenced node does not trust its own state.</b> It gives up its data only when the other
 * members have shown that they do not need it: see {@code HealDecision}.
 */
@NullMarked
package io.quorumkeep.node.cluster.healing;

import org.jspecify.annotations.NullMarked;
