// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.batch;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The batches of one process that have already been applied. A batch whose outcome is unknown to
 * its node is proposed again, so it can be there twice, and must act once.
 *
 * <p>This stays small, since each batch says below which number its node proposes none any more.
 *
 * @param firstIndex the log index of the first one
 * @param settledBelow all below this number were applied, or never will be
 * @param applied those from there on that were applied; a process may have several in progress, and
 *     they can arrive in any order
 */
public record AppliedBatches(long firstIndex, long settledBelow, SortedSet<Long> applied) {
  public AppliedBatches {
    applied = Collections.unmodifiableSortedSet(new TreeSet<>(applied));
  }

  /** Before the first batch of a process. */
  public static AppliedBatches beginAt(long index) {
    return new AppliedBatches(index, 1, Collections.emptySortedSet());
  }

  /** Whether a batch must not act: it did before, or its node has given it up. */
  public boolean isSettled(long number) {
    return number < settledBelow || applied.contains(number);
  }

  /** After {@code batch} was applied. */
  public AppliedBatches with(Batch batch) {
    SortedSet<Long> now = new TreeSet<>(applied);
    now.add(batch.number());
    long below = Math.max(settledBelow, batch.settledBelow());
    now.headSet(below).clear();
    while (now.remove(below)) {
      below++;
    }
    return new AppliedBatches(firstIndex, below, now);
  }
}
