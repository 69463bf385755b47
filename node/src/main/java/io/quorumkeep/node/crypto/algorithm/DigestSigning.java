// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;

/** Signatures of digests: whoever has a long message need only send its digest. */
record DigestSigning(
    SchemeId id, String digest, Signer signer, Verifier verifier, Verifier ofAnySalt)
    implements SignatureScheme {

  /** A scheme without a salt. */
  DigestSigning(SchemeId id, String digest, Signer signer, Verifier verifier) {
    this(id, digest, signer, verifier, verifier);
  }

  /** Signs with a private key in PKCS#8. */
  @FunctionalInterface
  interface Signer {
    byte[] sign(byte[] pkcs8, EntropySource entropy, byte[] input);
  }

  /** Whether a signature is one of this input; false for everything malformed. */
  @FunctionalInterface
  interface Verifier {
    boolean verify(byte[] publicKeyDer, byte[] input, byte[] signature);
  }

  @Override
  public SignatureScheme withAnySalt() {
    return new DigestSigning(id, digest, signer, ofAnySalt);
  }

  @Override
  public byte[] sign(SecretBytes key, EntropySource entropy, byte[] message) {
    return signDigest(key, entropy, Digests.hash(digest, message));
  }

  @Override
  public byte[] signDigest(SecretBytes key, EntropySource entropy, byte[] hash) {
    if (hash.length != Digests.bytes(digest)) {
      throw new InvalidCryptoInputException();
    }
    return key.lend(pkcs8 -> signer.sign(pkcs8, entropy, hash));
  }

  @Override
  public boolean verify(byte[] publicKeyDer, byte[] message, byte[] signature) {
    return verifier.verify(publicKeyDer, Digests.hash(digest, message), signature);
  }

  @Override
  public boolean verifyDigest(byte[] publicKeyDer, byte[] hash, byte[] signature) {
    return hash.length == Digests.bytes(digest) && verifier.verify(publicKeyDer, hash, signature);
  }
}
