// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.UnwrapException;
import io.quorumkeep.node.crypto.bc.Kem;
import java.util.Arrays;

/**
 * AES-256-GCM under a secret of 32 bytes that a key encapsulation mechanism makes. Each body has a
 * key of its own, so its nonce is zero. The body is encapsulation ‖ ciphertext ‖ tag, and the
 * encapsulation stands before the associated data, so it cannot be exchanged either.
 *
 * @param split the length of an encapsulation
 */
record KemEncryption(SchemeId id, Kem kem, int split) implements PublicKeyEncryption {
  private static final byte[] ONLY_NONCE = new byte[AesGcm.NONCE_BYTES];

  @Override
  public byte[] encrypt(
      SecretBytes key,
      byte[] nonce,
      EntropySource entropy,
      byte[] associatedData,
      byte[] plaintext) {
    return encryptFor(key.lend(kem::publicKey), entropy, associatedData, plaintext);
  }

  @Override
  public byte[] encryptFor(
      byte[] publicKeyDer, EntropySource entropy, byte[] associatedData, byte[] plaintext) {
    return kem.encapsulate(
        publicKeyDer,
        entropy,
        (secret, encapsulation) -> {
          try (secret) {
            byte[] bound = concat(encapsulation, associatedData);
            return concat(
                encapsulation, secret.lend(aes -> AesGcm.seal(aes, ONLY_NONCE, bound, plaintext)));
          }
        });
  }

  @Override
  public byte[] decrypt(SecretBytes key, byte[] associatedData, byte[] body) {
    if (body.length < split) {
      throw new InvalidCryptoInputException();
    }
    byte[] encapsulation = Arrays.copyOf(body, split);
    byte[] bound = concat(encapsulation, associatedData);
    try (SecretBytes secret = key.lend(pkcs8 -> kem.decapsulate(pkcs8, encapsulation))) {
      return secret.lend(aes -> AesGcm.open(aes, ONLY_NONCE, bound, body, split));
    } catch (UnwrapException e) {
      throw new InvalidCryptoInputException();
    }
  }

  private static byte[] concat(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
