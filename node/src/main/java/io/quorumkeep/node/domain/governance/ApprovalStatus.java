// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.governance;

import io.quorumkeep.node.domain.Rejection;
import org.jspecify.annotations.Nullable;

/** Whether an operation has the approvals it needs. */
public sealed interface ApprovalStatus {
  /**
   * It may go on to be decided.
   *
   * @param consumption what happens to the proposal if the operation is carried out; null if it
   *     needs none
   */
  record Cleared(GovernanceEvent.@Nullable ProposalConsumed consumption) implements ApprovalStatus {
    /** It needs none. */
    public static final ApprovalStatus FREE = new Cleared(null);
  }

  record Refused(Rejection rejection) implements ApprovalStatus {}

  /** Whether a proposal is used up if the operation is carried out. */
  default boolean usesProposal() {
    return this instanceof Cleared cleared && cleared.consumption() != null;
  }
}
