// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export.kafka;

import io.quorumkeep.node.domain.audit.ChainHead;

/**
 * Where a topic ends.
 *
 * @param head after the last committed record
 * @param nextOffset from here on there is no record
 * @param firstOffset what was before it has expired
 */
record TopicEnd(ChainHead head, long nextOffset, long firstOffset) {}
