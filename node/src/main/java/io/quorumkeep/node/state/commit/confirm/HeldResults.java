// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit.confirm;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/** The results that wait for confirmation, in the order of arrival. Confined to one thread. */
final class HeldResults {
  static final int CAPACITY = 16_384;

  private final Deque<Result> held = new ArrayDeque<>();

  /** Exactly one of the two actions runs. */
  record Result(long index, long deadlineNanos, Runnable release, Runnable fail) {}

  void add(Result result) {
    if (held.size() < CAPACITY) {
      held.add(result);
    } else {
      result.fail().run();
    }
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  /** The index that the newest result waits for, or -1 if there is none. */
  long newestIndex() {
    return held.isEmpty() ? -1 : held.getLast().index();
  }

  void releaseUpTo(long index) {
    for (Iterator<Result> results = held.iterator(); results.hasNext(); ) {
      Result result = results.next();
      if (result.index() <= index) {
        results.remove();
        result.release().run();
      }
    }
  }

  void failExpired(long nowNanos) {
    while (!held.isEmpty() && nowNanos - held.getFirst().deadlineNanos() >= 0) {
      held.removeFirst().fail().run();
    }
  }

  void failAll() {
    while (!held.isEmpty()) {
      held.removeFirst().fail().run();
    }
  }
}
