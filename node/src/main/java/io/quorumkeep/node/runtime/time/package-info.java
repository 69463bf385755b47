// SPDX-License-Identifier: Apache-2.0
/**
 * The clocks and threads of a node, as ports and as the machine has them. The simulation brings its
 * own, so that a seed replays a whole cluster.
 *
 * <p>This package depends on no other.
 */
@NullMarked
package io.quorumkeep.node.runtime.time;

import org.jspecify.annotations.NullMarked;
