// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.membership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The administrative operations on membership and leadership. */
@FunctionalInterface
public interface MembershipAdmin {
  /**
   * Has another member lead, whichever node is asked.
   *
   * @param to the next leader; empty for any that is ready
   */
  CompletableFuture<Void> transferLeadership(String to);

  /** Why a node that is to come in or to leave has to wait; empty if none does. */
  default String waiting() {
    return "";
  }

  /** How long ago this node started. */
  default Duration uptime() {
    return Duration.ZERO;
  }

  /** The site that a member reported; empty if unknown. */
  default String site(String member) {
    return "";
  }
}
