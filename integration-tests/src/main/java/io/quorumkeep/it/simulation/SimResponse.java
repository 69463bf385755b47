// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.state.commit.RequestFailure;
import org.jspecify.annotations.Nullable;

/** What a node answered. */
sealed interface SimResponse {
  /**
   * It was decided, one way or the other.
   *
   * @param sequence the audit record; 0 for the reply to a read, which does not have it
   * @param shown the key, grant, policy or proposal in the reply, if there is one; or the names of
   *     the nodes that are sealed
   * @param version the version released
   * @param material a fingerprint of what was released
   */
  record Decided(
      long sequence,
      @Nullable RejectionReason reason,
      @Nullable Object shown,
      int version,
      @Nullable String material)
      implements SimResponse {

    static Decided of(CommandOutcome outcome) {
      Rejection rejection = outcome.rejection();
      return new Decided(
          outcome.sequence(),
          rejection == null ? null : rejection.reason(),
          outcome.resource(),
          0,
          null);
    }

    static Decided refused(long sequence, RejectionReason reason) {
      return new Decided(sequence, reason, null, 0, null);
    }

    @Override
    public String toString() {
      if (reason != null) {
        return "refused " + reason;
      }
      return "done #" + sequence + (material == null ? "" : " v" + version + " " + material);
    }
  }

  /** What a reader sees of a key. */
  record SeenKey(String name, String state, int currentVersion) {}

  /** It was not. */
  record Failed(RequestFailure failure) implements SimResponse {
    @Override
    public String toString() {
      return "failed " + failure;
    }
  }
}
