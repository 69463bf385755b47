// SPDX-License-Identifier: Apache-2.0
/**
 * The public API: what each operation is, wherever its requests come from.
 *
 * <p>Read {@link io.quorumkeep.node.api.Operation} first, then {@code KeyOperations}, where most
 * operations are a few lines, and {@link io.quorumkeep.node.api.Api}, through which every request
 * goes. What the schema says of an operation (its permission, its resource, what the audit record
 * shows) is read from the options in {@code quorumkeep/v1/*.proto}.
 *
 * <p>Requests are read here a second time when the log is applied, on every node: {@code
 * Operation.read} and all that it calls, above all {@link io.quorumkeep.node.api.ReplicatedFields}.
 * So nothing here reads a clock, draws a random number, or iterates what has no order, and no limit
 * changes without a new feature level.
 *
 * <p>Knows no transport: gRPC is one front of it.
 */
@NullMarked
package io.quorumkeep.node.api;

import org.jspecify.annotations.NullMarked;
