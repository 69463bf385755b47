// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import org.jspecify.annotations.Nullable;

/** Signs, and verifies signatures. Public keys are SubjectPublicKeyInfo in DER. */
public interface SignatureScheme extends Scheme {
  /** Signs a message. */
  byte[] sign(SecretBytes key, EntropySource entropy, byte[] message);

  /** Whether {@code signature} is one of {@code message}. A malformed key or signature is not. */
  boolean verify(byte[] publicKeyDer, byte[] message, byte[] signature);

  /** This scheme, verifying signatures with a salt of any length. Only RSA-PSS has a salt. */
  default SignatureScheme withAnySalt() {
    return this;
  }

  /**
   * The digest that is signed in place of the message, such as {@code SHA-256}. Null if this scheme
   * needs the message itself; then the two methods below cannot be used.
   */
  default @Nullable String digest() {
    return null;
  }

  /**
   * Signs a message by its digest.
   *
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if the digest has another length
   */
  default byte[] signDigest(SecretBytes key, EntropySource entropy, byte[] digest) {
    throw new UnsupportedOperationException(name() + " signs messages only");
  }

  /** Whether {@code signature} is one of the message with this digest. */
  default boolean verifyDigest(byte[] publicKeyDer, byte[] digest, byte[] signature) {
    throw new UnsupportedOperationException(name() + " verifies messages only");
  }
}
