// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/** A closed batch of this node: its id in the log, its bytes, and its pending requests. */
record LocalBatch(long number, ByteString bytes, List<PendingRequest> commands) {
  /** Whether it may have been appended somewhere, as a whole. */
  boolean isProposed() {
    return commands.get(0).isProposed();
  }

  void markProposed() {
    commands.forEach(PendingRequest::markProposed);
  }

  /** Those who were not told yet how their request ended. */
  List<PendingRequest> waiting() {
    List<PendingRequest> waiting = new ArrayList<>(commands.size());
    for (PendingRequest pending : commands) {
      if (!pending.hasEnded()) {
        waiting.add(pending);
      }
    }
    return waiting;
  }
}
