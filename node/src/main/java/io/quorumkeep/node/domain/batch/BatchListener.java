// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.batch;

import java.util.List;

/** Is told what became of the batches of this node and this incarnation of it. */
@FunctionalInterface
public interface BatchListener {
  /**
   * A batch was applied, and its effects can be read. Called by the thread that applies: must not
   * block.
   *
   * @param number of the batch
   * @param outcomes one for each command, in their order
   */
  void applied(long number, List<CommandOutcome> outcomes);

  /**
   * A batch came again after it had been applied, and had no second effect. If somebody still waits
   * for it, its outcomes were part of a snapshot that was installed here.
   */
  default void skipped(long number) {}

  /** The state was read from the store: at startup, or after a snapshot was installed. */
  default void stateLoaded(AppliedState state) {}

  /** An entry was applied. The calls for its batches follow. */
  default void entryApplied(AppliedState state) {}
}
