// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidMaterialException;
import io.quorumkeep.node.crypto.KeyMaterialWrapper;
import io.quorumkeep.node.crypto.SecretBytes;
import org.jspecify.annotations.Nullable;

/** Secrets that no scheme uses, such as passwords. Any bytes will do. */
record OpaqueKind() implements KeyKind {
  private static final int GENERATED_BYTES = 32;

  @Override
  public String label() {
    return "SECRET";
  }

  @Override
  public SecretBytes generate(EntropySource entropy) {
    return SecretBytes.takeOwnership(entropy.bytes(GENERATED_BYTES));
  }

  @Override
  public void check(SecretBytes material) {
    if (material.length() < 1 || material.length() > KeyMaterialWrapper.MAX_MATERIAL_BYTES) {
      throw new InvalidMaterialException("a secret must have 1 byte to 16 KiB");
    }
  }

  @Override
  public byte @Nullable [] publicKey(SecretBytes material) {
    return null;
  }
}
