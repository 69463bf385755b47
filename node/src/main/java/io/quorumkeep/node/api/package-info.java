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
 *
 * <p><b>Nonces are made of audit sequences.</b> The cluster gives each number once, so no nonce
 * comes twice under any key, and nobody has to count or to trust a random generator with that. Four
 * bytes of the cluster's id keep a restored cluster apart.
 *
 * <p><b>Items of a call share a record</b> if they use a key in the same way ({@code SharedUses}).
 * The record says how many they are. To judge and record the same thing a hundred times would tell
 * nobody more, and cost more than the cryptography.
 *
 * <p><b>A missing image is made only when the log asks for it.</b> A revocation or destruction of a
 * mirrored key is proposed as it is. If an image is missing, the log says so, and the node makes it
 * and proposes again. So permission is judged first, and keys that are not mirrored cost nothing
 * more.
 */
@NullMarked
package io.quorumkeep.node.api;

import org.jspecify.annotations.NullMarked;
