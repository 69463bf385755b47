// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.raft.AppendException;
import org.jspecify.annotations.Nullable;

/** The outcome of appending a batch to the log, or of forwarding it to the leader. */
enum AppendOutcome {
  /** The leader has applied it. */
  APPLIED,
  /** It is in no log: safe to propose again. */
  NOT_PROPOSED,
  /** It may or may not take effect. */
  UNKNOWN,
  /** It is in no log, and as it is it never will be: too large, or not to be read. */
  REFUSED;

  /** How a proposal ended: null is a success. */
  static AppendOutcome of(@Nullable Throwable failure) {
    if (failure == null) {
      return APPLIED;
    }
    Throwable cause = CompletionExceptions.unwrap(failure);
    return cause instanceof AppendException known
            && known.outcome() == AppendException.Outcome.NOT_PROPOSED
        ? NOT_PROPOSED
        : UNKNOWN;
  }
}
