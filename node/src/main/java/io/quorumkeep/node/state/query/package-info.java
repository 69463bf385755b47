// SPDX-License-Identifier: Apache-2.0
/**
 * Reads of the state, for callers whom the log has authorized before. Nothing here writes.
 *
 * <p>Read {@link io.quorumkeep.node.state.query.StateQueries} first.
 *
 * <p><b>Reads that must be current are commands too.</b> Ratis 3.3.0 answers "linearizable" reads
 * without checking its leadership again. A barrier in a batch costs next to nothing, and it is
 * audited.
 */
@NullMarked
package io.quorumkeep.node.state.query;

import org.jspecify.annotations.NullMarked;
