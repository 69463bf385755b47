// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.health;

/**
 * For which callers load balancers should avoid the leader. It also replicates every use, so with
 * an equal share of the callers it limits the whole cluster.
 */
public enum Offload {
  /** With fewer others, each would get so many single calls that it became the limit instead. */
  SINGLE_CALLS("preferred", 4),
  /** Serving a large batch costs little beside applying it. */
  BATCH_CALLS("preferred-batch", 2);

  private final String healthName;
  private final int minReadyOthers;

  Offload(String healthName, int minReadyOthers) {
    this.healthName = healthName;
    this.minReadyOthers = minReadyOthers;
  }

  /** The name of its health endpoint, and in the gRPC health service. */
  public String healthName() {
    return healthName;
  }

  int minReadyOthers() {
    return minReadyOthers;
  }
}
