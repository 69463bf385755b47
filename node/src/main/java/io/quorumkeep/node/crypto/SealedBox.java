// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

/**
 * Encrypts small secrets to a public key whose private half grows out of {@value #SEED_BYTES}
 * random bytes: a port. So the private half can be written down.
 */
public interface SealedBox {
  /** The length of a seed, in bytes. */
  int SEED_BYTES = 32;

  /** The public key that belongs to a seed. */
  byte[] publicKey(byte[] seed);

  /** Encrypts for whoever has the seed. Never gives the same twice. */
  byte[] seal(byte[] publicKey, SecretBytes plaintext, byte[] associatedData);

  /**
   * Decrypts; the caller closes the result.
   *
   * @throws UnwrapException if the bytes are for another key, or were changed
   */
  SecretBytes open(byte[] seed, byte[] sealed, byte[] associatedData);
}
