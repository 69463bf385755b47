// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import java.util.Arrays;

/** Does with a key pair what belongs together, such as to sign and to verify, and compares. */
final class PairwiseTest {
  private static final byte[] MESSAGE = {1, 2, 3, 4, 5, 6, 7, 8};
  private static final byte[] ASSOCIATED_DATA = {9};

  private final EntropySource entropy;
  private final SecretBytes key;
  private final byte[] publicKey;

  private PairwiseTest(EntropySource entropy, SecretBytes key, byte[] publicKey) {
    this.entropy = entropy;
    this.key = key;
    this.publicKey = publicKey;
  }

  /**
   * Tests a scheme with a new key, or for RSA with one that is known.
   *
   * @throws CryptoException if its operations do not fit together
   */
  static void check(Scheme scheme, EntropySource entropy) {
    String label = scheme.keyLabels().iterator().next();
    KeyKind kind = KeyKindRegistry.of(label);
    try (SecretBytes key =
        kind instanceof RsaKeyKind ? RsaSelfTestKey.material() : kind.generate(entropy)) {
      byte[] publicKey = kind.publicKey(key);
      if (publicKey == null || !new PairwiseTest(entropy, key, publicKey).fits(scheme)) {
        throw new CryptoException("the pairwise consistency test failed");
      }
    }
  }

  private boolean fits(Scheme scheme) {
    if (scheme instanceof SignatureScheme signing) {
      return signs(signing);
    }
    if (scheme instanceof EncryptionScheme encryption) {
      return encrypts(encryption);
    }
    if (scheme instanceof KemScheme encapsulation) {
      return encapsulates(encapsulation);
    }
    return scheme instanceof KeyAgreementScheme agreement && agrees(agreement);
  }

  private boolean signs(SignatureScheme signing) {
    byte[] signature = signing.sign(key, entropy, MESSAGE);
    boolean verified = signing.verify(publicKey, MESSAGE, signature);
    return verified && !signing.verify(publicKey, ASSOCIATED_DATA, signature);
  }

  private boolean encrypts(EncryptionScheme encryption) {
    byte[] nonce = entropy.bytes(EncryptionScheme.NONCE_BYTES);
    byte[] body = encryption.encrypt(key, nonce, entropy, ASSOCIATED_DATA, MESSAGE);
    return Arrays.equals(MESSAGE, encryption.decrypt(key, ASSOCIATED_DATA, body))
        && refuses(encryption, body);
  }

  private boolean refuses(EncryptionScheme encryption, byte[] body) {
    try {
      encryption.decrypt(key, MESSAGE, body);
      return false;
    } catch (InvalidCryptoInputException e) {
      return true;
    }
  }

  private boolean encapsulates(KemScheme encapsulation) {
    try (EncapsulatedSecret made = encapsulation.encapsulate(publicKey, entropy);
        SecretBytes opened = encapsulation.decapsulate(key, made.ciphertext())) {
      return same(made.secret(), opened);
    }
  }

  private boolean agrees(KeyAgreementScheme agreement) {
    KeyKind kind = KeyKindRegistry.of(agreement.keyLabels().iterator().next());
    try (SecretBytes other = kind.generate(entropy)) {
      byte[] otherPublicKey = kind.publicKey(other);
      return otherPublicKey != null
          && same(agreement.agree(key, otherPublicKey), agreement.agree(other, publicKey));
    }
  }

  private static boolean same(SecretBytes one, SecretBytes other) {
    return one.lend(left -> other.lend(right -> Arrays.equals(left, right)));
  }
}
