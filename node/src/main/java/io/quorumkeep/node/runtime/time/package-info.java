// SPDX-License-Identifier: Apache-2.0
/**
 * The clocks and threads of a node: the ports, and their system implementations. The simulation
 * brings its own, so that a seed replays a whole cluster.
 *
 * <p>This package depends on no other.
 */
@NullMarked
package io.quorumkeep.node.runtime.time;

import org.jspecify.annotations.NullMarked;
