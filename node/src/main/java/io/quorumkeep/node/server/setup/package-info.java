// SPDX-License-Identifier: Apache-2.0
/**
 * Makes parts of a node from its configuration, for {@link io.quorumkeep.node.Node} and for the
 * commands. So the parts themselves know no configuration. No rule of the cluster belongs here.
 */
@NullMarked
package io.quorumkeep.node.server.setup;

import org.jspecify.annotations.NullMarked;
