// SPDX-License-Identifier: Apache-2.0
/**
 * Signs checkpoints of the audit trail, collects the cosignatures of witnesses, detects a rollback,
 * and serves Merkle proofs. The rules of the tree are in {@code domain.checkpoint}.
 */
@NullMarked
package io.quorumkeep.node.audit.checkpoint;

import org.jspecify.annotations.NullMarked;
