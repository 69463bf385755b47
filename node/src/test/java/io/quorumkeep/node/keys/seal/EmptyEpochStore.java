// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.EpochSecrets;

/** The epoch file of a node that gets its secrets elsewhere: it is empty and stays so. */
public class EmptyEpochStore implements EpochStore {
  @Override
  public String clusterId() {
    return "";
  }

  @Override
  public EpochSecrets load() {
    return new EpochSecrets();
  }

  @Override
  public void store(String clusterId, EpochSecrets secrets) {
    throw new AssertionError("nothing is stored");
  }

  @Override
  public void forget(EpochSecrets secrets, int epoch) {
    throw new AssertionError("nothing is forgotten");
  }

  @Override
  public void rotateRootKey(EpochSecrets secrets) {}

  @Override
  public void forgetRootKey() {}

  @Override
  public void lock(long order) {}

  @Override
  public long lockedBy() {
    return 0;
  }
}
