// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

/** What a fingerprint belongs to. The numbers are stored, and are those of the API. */
public enum TrustKind {
  UNSEAL_KEY(1, "unseal key"),
  RECOVERY_KEY(2, "recovery key"),
  CLIENT_CA(3, "client CA"),
  CLUSTER_CA(4, "cluster CA"),
  CERTIFICATE(5, "certificate"),
  UNKNOWN(6, "key");

  private final int number;
  private final String text;

  TrustKind(int number, String text) {
    this.number = number;
    this.text = text;
  }

  public int number() {
    return number;
  }

  public String text() {
    return text;
  }

  /** Whether a member encrypts the cluster's secrets for such a key. */
  public boolean receivesSecrets() {
    return this == UNSEAL_KEY || this == RECOVERY_KEY;
  }
}
