// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;

/**
 * A new secret, and the ciphertext from which the owner of the key learns it. Closing it zeroizes
 * the secret.
 */
public record EncapsulatedSecret(SecretBytes secret, byte[] ciphertext) implements AutoCloseable {
  @Override
  public void close() {
    secret.close();
  }
}
