// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidMaterialException;
import io.quorumkeep.node.crypto.SecretBytes;
import org.jspecify.annotations.Nullable;

/**
 * Secret keys: random bytes.
 *
 * @param minBytes how many a key has at least that somebody brings along
 * @param bytes how many a new key has
 * @param maxBytes how many a key has at most that somebody brings along
 */
record SecretKeyKind(String label, int minBytes, int bytes, int maxBytes) implements KeyKind {
  /** A kind of keys that all have the same length. */
  static SecretKeyKind ofLength(String label, int bytes) {
    return new SecretKeyKind(label, bytes, bytes, bytes);
  }

  @Override
  public SecretBytes generate(EntropySource entropy) {
    return SecretBytes.takeOwnership(entropy.bytes(bytes));
  }

  @Override
  public void check(SecretBytes material) {
    if (material.length() < minBytes || material.length() > maxBytes) {
      throw new InvalidMaterialException(
          label + " has " + material.length() + " bytes, not " + minBytes + " to " + maxBytes);
    }
    if (material.lend(SecretKeyKind::isOneByteRepeated)) {
      throw new InvalidMaterialException(label + " is one byte, repeated");
    }
  }

  @Override
  public byte @Nullable [] publicKey(SecretBytes material) {
    return null;
  }

  private static boolean isOneByteRepeated(byte[] material) {
    int difference = 0;
    for (byte next : material) {
      difference |= next ^ material[0];
    }
    return difference == 0;
  }
}
