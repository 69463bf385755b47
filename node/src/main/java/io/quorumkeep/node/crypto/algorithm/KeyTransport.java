// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Wraps the material of a key for the owner of a key pair, who may be another cluster or program.
 *
 * <p>RSA encrypts only a few bytes. So for RSA keys the material is wrapped by AES-KWP under a new
 * AES-256 key, and that key, encrypted by RSA-OAEP with SHA-256, stands in front: PKCS#11 calls
 * this CKM_RSA_AES_KEY_WRAP. All other schemes encrypt the material itself.
 *
 * <p>That encryption has associated data of its own. Without it, whoever may import could have any
 * ciphertext opened as if it were a key.
 */
public final class KeyTransport {
  private static final String AES = "AES_256";
  private static final int AES_BYTES = 32;
  private static final byte[] NO_DATA = {};
  private static final byte[] MATERIAL = "quorumkeep material".getBytes(StandardCharsets.US_ASCII);

  private KeyTransport() {}

  /**
   * Wraps material, which stays open and the caller's.
   *
   * @param label the kind of the recipient's key
   * @param publicKeyDer the recipient's public key, a SubjectPublicKeyInfo
   * @throws InvalidCryptoInputException if nobody can encrypt with that
   */
  public static byte[] wrap(
      String label, byte[] publicKeyDer, EntropySource entropy, SecretBytes material) {
    PublicKeyEncryption scheme = schemeOf(label);
    if (!(scheme instanceof RsaOaep)) {
      return material.lend(bytes -> scheme.encryptFor(publicKeyDer, entropy, MATERIAL, bytes));
    }
    try (SecretBytes aes = SecretBytes.takeOwnership(entropy.bytes(AES_BYTES))) {
      byte[] head = aes.lend(bytes -> scheme.encryptFor(publicKeyDer, entropy, NO_DATA, bytes));
      byte[] wrapped = SchemeRegistry.wrapping(AES).wrap(aes, material);
      byte[] all = Arrays.copyOf(head, head.length + wrapped.length);
      System.arraycopy(wrapped, 0, all, head.length, wrapped.length);
      return all;
    }
  }

  /**
   * Opens what was wrapped for a key.
   *
   * @param importOnly whether the key decrypts nothing else. Only then may RSA have encrypted the
   *     material itself
   * @throws InvalidCryptoInputException if it was not, or was changed
   */
  public static SecretBytes unwrap(PlaintextKey key, byte[] wrapped, boolean importOnly) {
    PublicKeyEncryption scheme = schemeOf(key.label());
    if (!(scheme instanceof RsaOaep)) {
      return SecretBytes.takeOwnership(scheme.decrypt(key.material(), MATERIAL, wrapped));
    }
    int head =
        key.material().lend(pkcs8 -> RsaKeys.readPrivate(pkcs8).getModulus().bitLength()) / 8;
    if (importOnly && wrapped.length == head) {
      return SecretBytes.takeOwnership(scheme.decrypt(key.material(), NO_DATA, wrapped));
    }
    if (wrapped.length <= head) {
      throw new InvalidCryptoInputException();
    }
    byte[] first = Arrays.copyOf(wrapped, head);
    try (SecretBytes aes =
        SecretBytes.takeOwnership(scheme.decrypt(key.material(), NO_DATA, first))) {
      if (aes.length() != AES_BYTES) {
        throw new InvalidCryptoInputException();
      }
      return SchemeRegistry.wrapping(AES)
          .unwrap(aes, Arrays.copyOfRange(wrapped, head, wrapped.length));
    }
  }

  private static PublicKeyEncryption schemeOf(String label) {
    return SchemeRegistry.forKey(PublicKeyEncryption.class, label).stream()
        .findFirst()
        .orElseThrow(InvalidCryptoInputException::new);
  }
}
