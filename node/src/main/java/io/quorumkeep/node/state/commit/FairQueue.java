// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.node.state.commit.FairQuota.Share;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;

/**
 * Queues the requests that are not in a batch yet. Their callers take turns, so that a long queue
 * of one is in nobody else's way; those of one caller stay in their order. Confined to one thread.
 */
final class FairQueue {
  /** A larger request costs further turns, one for each so many bytes. */
  private static final int BYTES_OF_A_TURN = 1 << 10;

  /** Those with open requests; the first is next. */
  private final Deque<Share> callers = new ArrayDeque<>();

  private int size;

  /** How many requests there are. */
  int size() {
    return size;
  }

  boolean isEmpty() {
    return callers.isEmpty();
  }

  void add(PendingRequest pending) {
    Share share = pending.share();
    if (share.open.isEmpty()) {
      callers.add(share);
    }
    share.open.add(pending);
    size++;
  }

  /** The next request. There must be one; it stays until it is removed. */
  PendingRequest next() {
    Share first = callers.getFirst();
    while (first.turnsOwed > 0) {
      first.turnsOwed--;
      callers.add(callers.remove());
      first = callers.getFirst();
    }
    return first.open.getFirst();
  }

  /** Removes what {@link #next} returned. */
  void remove() {
    Share share = callers.remove();
    size--;
    share.turnsOwed += share.open.remove().command().size() / BYTES_OF_A_TURN;
    if (!share.open.isEmpty()) {
      callers.add(share);
    }
  }

  /** Removes those that the condition says to. */
  void removeIf(Predicate<PendingRequest> condition) {
    callers.removeIf(share -> {
      int before = share.open.size();
      share.open.removeIf(condition);
      size -= before - share.open.size();
      return share.open.isEmpty();
    });
  }
}
