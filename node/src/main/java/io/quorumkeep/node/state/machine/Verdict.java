// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.Resource;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.governance.ApprovalStatus;
import io.quorumkeep.node.domain.policy.Denial;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating a request. Nothing has happened yet.
 *
 * @param rejection why it is refused, or null
 * @param details what the audit record shows beside the request itself
 * @param version the version that it changes; 0 for the one that the request names, if any
 * @param clearance the proposal that it uses up, if it needs one
 * @param effect what is to happen; not called for a refusal
 */
record Verdict(
    @Nullable Rejection rejection,
    List<Detail> details,
    int version,
    ApprovalStatus clearance,
    Effect effect) {
  static final Effect NO_EFFECT = sequence -> new Left(0, null);

  static final Rejection NOT_PERMITTED =
      new Rejection(RejectionReason.PERMISSION_DENIED, "no grant allows this, or one denies it");

  /** Lets something happen. */
  @FunctionalInterface
  interface Effect {
    /**
     * Folds the events.
     *
     * @param sequence of the audit record
     */
    Left happen(long sequence);
  }

  /**
   * What an effect left behind.
   *
   * @param events how many there were
   * @param resource what was changed, as it is now, if a response shows it
   */
  record Left(int events, @Nullable Resource resource) {}

  /** An effect without an audit record, for a report that its own record would make outdated. */
  record Unrecorded(Runnable effect) implements Effect {
    @Override
    public Left happen(long sequence) {
      effect.run();
      return new Left(0, null);
    }
  }

  static Verdict unrecorded(Runnable effect) {
    return accepted(ApprovalStatus.Cleared.FREE, List.of(), new Unrecorded(effect));
  }

  static Verdict refused(Rejection rejection) {
    return refused(rejection, List.of());
  }

  static Verdict refused(Rejection rejection, List<Detail> details) {
    return new Verdict(rejection, details, 0, ApprovalStatus.Cleared.FREE, NO_EFFECT);
  }

  /** The grants refuse it. The record says why, after the other details. */
  static Verdict notPermitted(WorkingState state, Denial denial, List<Detail> details) {
    List<Detail> all = new ArrayList<>(details);
    all.addAll(denial.details(state.featureLevel()));
    return refused(denial.rejection(), all);
  }

  /** It may go on, and changes nothing. */
  static Verdict allowed(ApprovalStatus clearance) {
    return new Verdict(null, List.of(), 0, clearance, NO_EFFECT);
  }

  /** Whether a retry with the same request ID must be evaluated again. */
  boolean isTemporary() {
    return rejection != null && rejection.reason() == RejectionReason.NOT_YET_OFF_SITE;
  }

  static Verdict accepted(ApprovalStatus clearance, List<Detail> details, Effect effect) {
    return new Verdict(null, details, 0, clearance, effect);
  }

  /**
   * Whether the node that took the request repairs it and asks again under the same request id: its
   * new material came too late for its version number or its epoch, or an escrow copy is missing.
   * Then nothing is recorded, because the request goes on.
   */
  boolean isToBeRepaired() {
    return rejection != null
        && switch (rejection.reason()) {
          case VERSION_TAKEN, ARCHIVE_IMAGE_REQUIRED, EPOCH_STALE -> true;
          default -> false;
        };
  }
}
