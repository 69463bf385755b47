// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.bc.HChaCha20;

/**
 * XChaCha20-Poly1305 (draft-irtf-cfrg-xchacha), whose nonce is long enough to be random. The first
 * 16 bytes of the nonce select a subkey, and the other 8 are the nonce for {@link ChaChaPoly}.
 */
final class XChaChaPoly {
  static final int NONCE_BYTES = 24;

  private XChaChaPoly() {}

  /** Returns ciphertext ‖ tag. */
  static byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
    byte[] inner = innerNonce(nonce);
    try (SecretBytes subkey = HChaCha20.subkey(key, nonce)) {
      return subkey.lend(bytes -> ChaChaPoly.seal(bytes, inner, associatedData, plaintext));
    }
  }

  /** Opens what {@link #seal} made, from {@code offset} to the end of {@code sealed}. */
  static byte[] open(byte[] key, byte[] nonce, byte[] associatedData, byte[] sealed, int offset) {
    byte[] inner = innerNonce(nonce);
    try (SecretBytes subkey = HChaCha20.subkey(key, nonce)) {
      return subkey.lend(bytes -> ChaChaPoly.open(bytes, inner, associatedData, sealed, offset));
    }
  }

  /** The rest of the nonce, after four zeros. */
  private static byte[] innerNonce(byte[] nonce) {
    if (nonce.length != NONCE_BYTES) {
      throw new CryptoException("XChaCha20 refuses a nonce of " + nonce.length + " bytes");
    }
    int rest = NONCE_BYTES - HChaCha20.NONCE_BYTES;
    byte[] inner = new byte[EncryptionScheme.NONCE_BYTES];
    System.arraycopy(nonce, HChaCha20.NONCE_BYTES, inner, inner.length - rest, rest);
    return inner;
  }
}
