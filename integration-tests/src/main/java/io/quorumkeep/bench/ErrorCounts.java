// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Errors by their text, counted. */
final class ErrorCounts {
  private static final int MAX_KINDS = 20;

  private final Map<String, Long> counts = new TreeMap<>();

  /** Tells a call how many of its items failed with this; overload is no mistake, and not kept. */
  void end(LoadTarget.Call call, Throwable failure, int items) {
    if (Status.fromThrowable(failure).getCode() == Status.Code.RESOURCE_EXHAUSTED) {
      call.answered(0, items, 0);
    } else {
      add(failure);
      call.answered(0, items);
    }
  }

  synchronized void add(Throwable failure) {
    String text = String.valueOf(failure.getMessage());
    if (counts.containsKey(text) || counts.size() < MAX_KINDS) {
      counts.merge(text, 1L, Long::sum);
    }
  }

  synchronized List<String> lines() {
    return counts.entrySet().stream().map(e -> e.getValue() + " x " + e.getKey()).toList();
  }
}
