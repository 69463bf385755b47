// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.Locale;

/** What {@link ScalingBench} saturates a cluster with. */
enum ScalingWorkload {
  /** RSA-3072 signatures. */
  SIGN(8),
  /** Encryption of 4 KiB over the Vault API. */
  VAULT(128),
  /** One gRPC call for each retrieval. */
  RETRIEVE(1_024),
  /** Retrievals through the Java client, with a thread for each caller. */
  LIBRARY(256);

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

  /** A signature costs far more than its replication, and the Java client balances by itself. */
  boolean followsPreference() {
    return this == VAULT || this == RETRIEVE;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
