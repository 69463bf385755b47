// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit.confirm;

import io.quorumkeep.node.domain.batch.AppliedState;
import io.quorumkeep.node.domain.batch.BatchListener;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import java.util.List;

/**
 * Passes outcomes on only when their entry is confirmed. Material stays wrapped meanwhile, and
 * later batches go to the log as usual. Called by the apply thread.
 */
final class ConfirmingBatchListener implements BatchListener {
  private final ReplicaComparator comparator;
  private final BatchListener delegate;
  private long index;

  ConfirmingBatchListener(ReplicaComparator comparator, BatchListener delegate) {
    this.comparator = comparator;
    this.delegate = delegate;
  }

  @Override
  public void stateLoaded(AppliedState state) {
    comparator.loaded(state);
  }

  @Override
  public void entryApplied(AppliedState state) {
    index = state.index();
    comparator.applied(state);
    delegate.entryApplied(state);
  }

  @Override
  public void applied(long number, List<CommandOutcome> outcomes) {
    comparator.hold(
        index, () -> delegate.applied(number, outcomes), () -> delegate.skipped(number));
  }

  /** A duplicate waits too, or it would fail the requests whose outcomes are still held. */
  @Override
  public void skipped(long number) {
    Runnable skip = () -> delegate.skipped(number);
    comparator.hold(index, skip, skip);
  }
}
