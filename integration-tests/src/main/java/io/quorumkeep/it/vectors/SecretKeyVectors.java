// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import static io.quorumkeep.it.vectors.SchemeLookup.aes;
import static io.quorumkeep.it.vectors.SchemeLookup.fixed;
import static io.quorumkeep.it.vectors.SchemeLookup.holds;
import static io.quorumkeep.it.vectors.SchemeLookup.scheme;
import static io.quorumkeep.it.vectors.SchemeLookup.secret;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.EncryptionScheme;
import io.quorumkeep.node.crypto.algorithm.KeyDerivationScheme;
import io.quorumkeep.node.crypto.algorithm.KeyWrapScheme;
import io.quorumkeep.node.crypto.algorithm.MacScheme;
import java.util.Arrays;
import java.util.Locale;

/** Cases of secret keys, whatever file they stand in. Each method says whether all is right. */
final class SecretKeyVectors {
  private static final int TAG_BYTES = 16;
  private static final int LONG_NONCE_BYTES = 24;

  private SecretKeyVectors() {}

  /** Encrypts, and decrypts. A case that is not valid is only decrypted. */
  static boolean aead(
      String algorithm,
      VectorResults.Expected expected,
      byte[] key,
      byte[] nonce,
      byte[] associatedData,
      byte[] plaintext,
      byte[] ciphertext,
      byte[] tag) {
    EncryptionScheme encryption = scheme(EncryptionScheme.class, algorithm);
    int nonceBytes =
        algorithm.toUpperCase(Locale.ROOT).startsWith("X")
            ? LONG_NONCE_BYTES
            : EncryptionScheme.NONCE_BYTES;
    UnsupportedVectorException.unless(
        nonce.length == nonceBytes, "a nonce of " + nonce.length * Byte.SIZE + " bits");
    UnsupportedVectorException.unless(
        tag.length == TAG_BYTES, "a tag of " + tag.length * Byte.SIZE + " bits");
    SecretBytes secret = algorithm.startsWith("AES") ? aes(key) : secret(key);
    byte[] body = KeyEncoder.join(nonce, ciphertext, tag);
    boolean opens = Arrays.equals(plaintext, encryption.decrypt(secret, associatedData, body));
    if (expected != VectorResults.Expected.VALID) {
      return opens;
    }
    EntropySource random = fixed(nonce);
    byte[] given =
        Arrays.copyOfRange(nonce, nonce.length - EncryptionScheme.NONCE_BYTES, nonce.length);
    return opens
        && Arrays.equals(
            body, encryption.encrypt(secret, given, random, associatedData, plaintext));
  }

  static boolean mac(String algorithm, byte[] key, byte[] message, byte[] code, int codeBits) {
    MacScheme authentication = scheme(MacScheme.class, algorithm);
    SecretBytes secret = algorithm.startsWith("AES") ? aes(key) : secret(key);
    UnsupportedVectorException.unless(
        codeBits == authentication.mac(secret, message).length * Byte.SIZE,
        "a code of " + codeBits + " bits");
    return VectorResults.accepted(authentication.verify(secret, message, code));
  }

  /** Wraps, and unwraps. A case that is not valid is only unwrapped. */
  static boolean wrap(
      String algorithm,
      VectorResults.Expected expected,
      byte[] key,
      byte[] target,
      byte[] wrapped) {
    KeyWrapScheme wrapping = scheme(KeyWrapScheme.class, algorithm);
    SecretBytes secret = aes(key);
    return holds(wrapping.unwrap(secret, wrapped), target)
        && (expected != VectorResults.Expected.VALID
            || Arrays.equals(wrapped, wrapping.wrap(secret, secret(target))));
  }

  static boolean derive(
      String algorithm, byte[] key, byte[] salt, byte[] info, int length, byte[] derived) {
    KeyDerivationScheme derivation = scheme(KeyDerivationScheme.class, algorithm);
    return holds(derivation.derive(secret(key), salt, info, length), derived);
  }
}
