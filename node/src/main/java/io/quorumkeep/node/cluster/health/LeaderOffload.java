// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;

/**
 * Decides whether load balancers should avoid this node. The leader also replicates and publishes
 * every use, so with an equal share of the callers it limits the whole cluster. It still serves
 * whoever calls it.
 */
public final class LeaderOffload {
  /**
   * With fewer, each would get so many of the leader's callers that it became the limit instead.
   */
  private static final int MIN_OTHERS = 4;

  private static final Duration CONTACT = Duration.ofSeconds(5);

  private LeaderOffload() {}

  /**
   * Why callers should go elsewhere; empty if they should not.
   *
   * @param lastHeard when each other member last responded
   */
  public static String reason(boolean isLeader, Collection<Instant> lastHeard, Instant now) {
    long others = lastHeard.stream().filter(heard -> heard.plus(CONTACT).isAfter(now)).count();
    return isLeader && others >= MIN_OTHERS
        ? "this node is the leader, and " + others + " other members are running"
        : "";
  }
}
