// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.Locale;

/** What {@link ScalingBench} loads a cluster with. The callers are those of the warm-up. */
enum ScalingWorkload {
  /** RSA-3072 signatures. */
  SIGN(8),
  /** Encryption of 4 KiB over the Vault API. */
  VAULT(128),
  /** One gRPC call for each retrieval. */
  RETRIEVE(128),
  /** Retrievals through the Java client, with a thread for each caller. */
  LIBRARY(128);

  private final int callersPerNode;

  ScalingWorkload(int callersPerNode) {
    this.callersPerNode = callersPerNode;
  }

  int callersPerNode() {
    return callersPerNode;
  }

  CallMode shape() {
    return this == LIBRARY ? CallMode.LIBRARY : CallMode.UNARY;
  }

  /** As with the chart: its Service for HTTP does not, and the Java client balances by itself. */
  boolean followsPreference() {
    return this == SIGN || this == RETRIEVE;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
