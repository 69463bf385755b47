// SPDX-License-Identifier: Apache-2.0
/**
 * How a node speaks with a witness outside the cluster, by the protocol of c2sp.org/tlog-witness.
 * What the responses mean is decided in {@code audit.checkpoint}. Nothing of the state may enter
 * here.
 */
@NullMarked
package io.quorumkeep.node.audit.witness;

import org.jspecify.annotations.NullMarked;
