// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import static io.quorumkeep.it.vectors.SchemeLookup.fixed;
import static io.quorumkeep.it.vectors.SchemeLookup.holds;
import static io.quorumkeep.it.vectors.SchemeLookup.scheme;

import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.EncryptionScheme;
import io.quorumkeep.node.crypto.algorithm.KemScheme;
import io.quorumkeep.node.crypto.algorithm.KeyAgreementScheme;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.crypto.algorithm.SignatureScheme;
import java.util.Arrays;
import java.util.Locale;

/** Cases of key pairs, whatever file they stand in. Each method says whether all is right. */
final class KeyPairVectors {
  private KeyPairVectors() {}

  static boolean verify(String algorithm, byte[] publicKey, byte[] message, byte[] signature) {
    return VectorResults.accepted(
        scheme(SignatureScheme.class, algorithm).verify(publicKey, message, signature));
  }

  /** Signs with the random bytes in the file, or with zeros, and compares the signature. */
  static boolean sign(
      String algorithm, SecretBytes key, byte[] random, byte[] message, byte[] signature) {
    check(algorithm, key);
    byte[] made = scheme(SignatureScheme.class, algorithm).sign(key, fixed(random), message);
    return Arrays.equals(made, signature);
  }

  static boolean agree(String algorithm, SecretBytes key, byte[] publicKey, byte[] shared) {
    return holds(scheme(KeyAgreementScheme.class, algorithm).agree(key, publicKey), shared);
  }

  static boolean decrypt(
      String algorithm, SecretBytes key, byte[] label, byte[] body, byte[] plaintext) {
    return Arrays.equals(
        plaintext, scheme(EncryptionScheme.class, algorithm).decrypt(key, label, body));
  }

  /** Opens a ciphertext, and compares the public key, which stands at the end of its structure. */
  static boolean decapsulate(
      String algorithm, SecretBytes key, byte[] publicKey, byte[] ciphertext, byte[] shared) {
    KeyKind kind = check(algorithm, key);
    byte[] der = kind.publicKey(key);
    if (der == null || der.length < publicKey.length) {
      return false;
    }
    byte[] end = Arrays.copyOfRange(der, der.length - publicKey.length, der.length);
    return Arrays.equals(end, publicKey)
        && holds(scheme(KemScheme.class, algorithm).decapsulate(key, ciphertext), shared);
  }

  /** Keys come in as those of callers do. */
  private static KeyKind check(String algorithm, SecretBytes key) {
    KeyKind kind = KeyKindRegistry.of(algorithm.replace('-', '_').toUpperCase(Locale.ROOT));
    kind.check(key);
    return kind;
  }
}
