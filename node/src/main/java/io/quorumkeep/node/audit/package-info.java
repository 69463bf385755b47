// SPDX-License-Identifier: Apache-2.0
/**
 * Publishes the audit trail and makes it provable: export to Kafka or a file, signed checkpoints,
 * Merkle proofs and witnesses. The state machine writes the records; nothing here changes them.
 */
@NullMarked
package io.quorumkeep.node.audit;

import org.jspecify.annotations.NullMarked;
