// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import org.jspecify.annotations.Nullable;

/**
 * A key in plaintext, for one computation. Closing it zeroizes its material.
 *
 * @param label the kind of the key
 * @param entropy for schemes that need random bytes
 */
public record PlaintextKey(String label, SecretBytes material, EntropySource entropy)
    implements AutoCloseable {

  /** The public key as SubjectPublicKeyInfo in DER; null if this is a secret key. */
  public byte @Nullable [] publicKey() {
    return KeyKindRegistry.of(label).publicKey(material);
  }

  @Override
  public void close() {
    material.close();
  }
}
