// SPDX-License-Identifier: Apache-2.0
/**
 * The outer form of an audit record, as it stands in the topic and in the file.
 *
 * <p>A node writes it with {@link io.quorumkeep.audit.ActivityJson}, and a verifier writes it again
 * and compares. That is why it is here, on the wire, and not in either of them: most of the form is
 * derived from the few fields that the hash chain covers, and what is derived must be derived in
 * one way. The chain itself is not here: who verifies it has an encoding of its own.
 *
 * <p>Checkpoints, their keys and proofs have their text here too. Nodes build the Merkle tree with
 * code of their own, so that a fault in it cannot hide behind the same fault in the check.
 */
@NullMarked
package io.quorumkeep.audit;

import org.jspecify.annotations.NullMarked;
