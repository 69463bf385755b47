// SPDX-License-Identifier: Apache-2.0
/**
 * The gateway to the public API. All that is here runs only on the node that takes a request.
 *
 * <p>Protocol adapters know only {@link io.quorumkeep.node.api.ApiGateway}. Behind it, {@code
 * CryptoDispatcher} computes with keys, and {@code CryptoOperations} has a row for each
 * computation. {@code OperationDispatcher} serves the operations of {@code api.operations}.
 *
 * <p>Knows no transport.
 *
 * <p><b>Nonces are made of audit sequences.</b> The cluster gives each number once, so no nonce
 * comes twice under any key, and nobody has to count or to trust a random generator with that. Four
 * bytes of the cluster's id keep a restored cluster apart.
 *
 * <p><b>Items of a call share a record</b> if they use a key in the same way ({@code CallKeyUses}).
 * The record says how many they are. To evaluate and record the same thing a hundred times would
 * tell nobody more, and cost more than the cryptography.
 *
 * <p><b>A missing escrow copy is made only when the log asks for it.</b> A revocation or
 * destruction of a mirrored key is proposed as it is. If an escrow copy is missing, the log says
 * so, and the node makes it and proposes again. So permission is evaluated first, and keys that are
 * not mirrored cost nothing more.
 */
@NullMarked
package io.quorumkeep.node.api;

import org.jspecify.annotations.NullMarked;
