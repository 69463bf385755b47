// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.Signature;
import io.quorumkeep.client.VersionedPublicKey;
import java.io.IOException;

/** A key in another cluster, which therefore has a record of each cosignature. */
public final class ClusterCosigner implements Cosigner {
  private final QuorumkeepClient cluster;
  private final String key;
  private final VersionedPublicKey version;

  /**
   * Asks the cluster for the public key.
   *
   * @param key the full name of a key of the kind ED25519
   */
  public ClusterCosigner(QuorumkeepClient cluster, String key) {
    this.cluster = cluster;
    this.key = key;
    this.version = cluster.publicKey(key);
    if (!version.algorithm().equals("ED25519")) {
      throw new IllegalArgumentException(
          key + " has the key type " + version.algorithm() + "; a witness needs ED25519");
    }
  }

  @Override
  public byte[] publicKey() {
    return version.der().clone();
  }

  @Override
  public byte[] sign(byte[] message) throws IOException {
    Signature signature;
    try {
      signature = cluster.sign(key, message);
    } catch (QuorumkeepException e) {
      throw new IOException("the cluster does not sign with " + key + ": " + e.getMessage(), e);
    }
    if (!signature.keyVersion().equals(version.keyVersion())) {
      throw new IOException(
          key + " was rotated, and a new key is a new witness; see docs/operations/witnesses.md");
    }
    return signature.bytes();
  }
}
