// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The changes that copies must confirm without delay.
 *
 * @param sequence the last audit record of the last entry with such a change
 * @param index the log index of that entry
 * @param since how long changes have waited without progress; null if none waits
 * @param released versions up to this audit record are usable, whatever becomes of the copies
 */
public record OffsiteBacklog(long sequence, long index, @Nullable Instant since, long released) {
  static final OffsiteBacklog NONE = new OffsiteBacklog(0, 0, null, 0);

  OffsiteBacklog releasing(long upTo) {
    return new OffsiteBacklog(sequence, index, since, Math.max(released, upTo));
  }

  OffsiteBacklog waitingSince(@Nullable Instant time) {
    return new OffsiteBacklog(sequence, index, time, released);
  }
}
