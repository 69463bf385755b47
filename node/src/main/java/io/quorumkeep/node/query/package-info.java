// SPDX-License-Identifier: Apache-2.0
/**
 * Reads of the state, for callers whom the log has authorised before. Nothing here writes.
 *
 * <p>Read {@link io.quorumkeep.node.query.Queries} first.
 */
@NullMarked
package io.quorumkeep.node.query;

import org.jspecify.annotations.NullMarked;
