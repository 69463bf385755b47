// SPDX-License-Identifier: Apache-2.0
/**
 * A witness of c2sp.org/tlog-witness: it cosigns a checkpoint only if that continues the last one
 * that it has signed.
 *
 * <p>{@link io.quorumkeep.client.witness.Witness} has the rules. A {@link
 * io.quorumkeep.client.witness.Cosigner} holds its key, and each {@link
 * io.quorumkeep.client.witness.CheckpointStore} what it has signed. No code of the node and nothing
 * of the command line may enter here.
 */
@NullMarked
package io.quorumkeep.client.witness;

import org.jspecify.annotations.NullMarked;
