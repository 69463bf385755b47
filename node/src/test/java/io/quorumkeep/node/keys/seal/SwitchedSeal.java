// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.SecretBytes;
import java.util.concurrent.atomic.AtomicBoolean;

/** A seal that unseals only while its root key is in reach, as with an HSM that was taken out. */
public final class SwitchedSeal implements Seal {
  private final Seal seal;
  private final AtomicBoolean inReach;

  public SwitchedSeal(Seal seal, AtomicBoolean inReach) {
    this.seal = seal;
    this.inReach = inReach;
  }

  @Override
  public byte[] seal(SecretBytes plaintext, byte[] associatedData) {
    return seal.seal(plaintext, associatedData);
  }

  @Override
  public SecretBytes unseal(byte[] sealed, byte[] associatedData) {
    if (!inReach.get()) {
      throw new UnsealException("the root key is out of reach");
    }
    return seal.unseal(sealed, associatedData);
  }

  @Override
  public void close() {
    seal.close();
  }
}
