// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import io.quorumkeep.node.domain.Digest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A request about off-site copies, not yet evaluated. */
public sealed interface OffsiteCommand {
  record SetPolicy(OffsitePolicy policy, String proposal) implements OffsiteCommand {}

  /** A duration of zero ends the waiver. */
  record Waive(Duration duration, String proposal) implements OffsiteCommand {
    private static final Duration MAX = Duration.ofDays(7);

    public Waive {
      if (duration.isNegative() || duration.compareTo(MAX) > 0 || duration.toNanosPart() != 0) {
        throw new IllegalArgumentException("a waiver lasts whole seconds, and at most 7 days");
      }
    }
  }

  /**
   * The report of a backup archive.
   *
   * @param head the archive's chain head
   * @param ownHead that of the receiving node at the same record; null if the node was behind
   */
  record Confirm(
      OffsiteMark report, String clusterId, Digest head, @Nullable Digest ownHead, boolean damaged)
      implements OffsiteCommand {
    /**
     * Whether what was confirmed no longer holds, because the archive is damaged or gets a base for
     * other recovery keys.
     */
    public boolean withdraws() {
      return damaged || report.archive().minBaseIndex() > 0;
    }
  }

  record Forget(String copy, String proposal) implements OffsiteCommand {}
}
