// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.SecretBytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encryption with a derived key and a nonce that is an HMAC of the message. So a nonce comes again
 * only with the same message. The body is the scheme's own, and decrypts as any other.
 *
 * @param root a cipher key
 */
public record ConvergentEncryption(EncryptionScheme scheme, PlaintextKey root, byte[] context) {
  private static final byte[] NO_DATA = {};

  /** The nonce covers the associated data too. */
  public byte[] encrypt(byte[] associatedData, byte[] plaintext) {
    byte[] message =
        ByteBuffer.allocate(Integer.BYTES + associatedData.length + plaintext.length)
            .putInt(associatedData.length)
            .put(associatedData)
            .put(plaintext)
            .array();
    try {
      return seal(nonce(1, message), associatedData, plaintext);
    } finally {
      Arrays.fill(message, (byte) 0);
    }
  }

  /** As Vault's version 3. Its nonce covers only the plaintext, so there is no associated data. */
  public byte[] encryptAsVault(byte[] plaintext) {
    return seal(nonce(0, plaintext), NO_DATA, plaintext);
  }

  private byte[] nonce(int keyIndex, byte[] message) {
    try (SecretBytes key = DerivedKeys.nonceKey(root.material(), context, keyIndex)) {
      return Arrays.copyOf(
          SchemeRegistry.authentication("HMAC_SHA256").mac(key, message), aead().nonceBytes());
    }
  }

  private byte[] seal(byte[] nonce, byte[] associatedData, byte[] plaintext) {
    try (SecretBytes key = DerivedKeys.material(root, context)) {
      return aead().encryptAgain(key, nonce, associatedData, plaintext);
    }
  }

  private AeadEncryption aead() {
    return (AeadEncryption) scheme;
  }
}
