// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query.history;

import java.time.Instant;

/**
 * The cutoff of one history query: events up to {@code sequence}, and not after {@code time}.
 *
 * @param time also log time of that moment, at which dates are evaluated
 */
public record HistoryCutoff(long sequence, Instant time) {
  boolean includes(long eventSequence, Instant occurredAt) {
    return eventSequence <= sequence && !occurredAt.isAfter(time);
  }
}
