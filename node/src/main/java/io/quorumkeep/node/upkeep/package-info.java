// SPDX-License-Identifier: Apache-2.0
/**
 * What nodes do by themselves: they found a cluster, let members in, compare clocks, carry out what
 * is due, erase, and seal.
 *
 * <p>Most parts are a {@link io.quorumkeep.node.upkeep.Loop} that looks at the replicated state and
 * asks the log for the one step that is missing. They remember nothing that matters, so another
 * leader goes on where the last one stopped.
 */
@NullMarked
package io.quorumkeep.node.upkeep;

import org.jspecify.annotations.NullMarked;
