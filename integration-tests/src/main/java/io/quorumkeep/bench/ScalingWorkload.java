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
  LIBRARY(512);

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

  /** The Java client balances by itself. */
  boolean followsPreference() {
    return this != LIBRARY;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
