// SPDX-License-Identifier: Apache-2.0
/**
 * The operations whose requests go into the log, and which every node reads again when it applies
 * them.
 *
 * <p>Read {@link io.quorumkeep.node.api.operations.Operation} first, then {@code KeyOperations},
 * where most operations are a few lines. The permission of an operation, its resource and what its
 * audit record shows come from the options in {@code quorumkeep/v1/*.proto}.
 *
 * <p>{@code Operation.read} and all that it calls must come to the same result on every node and in
 * every build. So nothing here reads a clock, draws a random number, or iterates what has no order,
 * and no limit changes without a new feature level.
 */
@NullMarked
package io.quorumkeep.node.api.operations;

import org.jspecify.annotations.NullMarked;
