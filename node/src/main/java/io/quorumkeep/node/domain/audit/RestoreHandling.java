// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.audit;

/**
 * What a restore does with a request that came after the backup. Each method declares it with the
 * schema option {@code after_restore}, which explains the values.
 */
public enum RestoreHandling {
  NOTHING,
  COUNT,
  RESERVE,
  REPORT,
  REPLAY,
  HOLD;

  /** Whether a restore states an outcome for each such request. */
  public boolean hasOutcome() {
    return this == REPORT || this == REPLAY || this == HOLD;
  }
}
