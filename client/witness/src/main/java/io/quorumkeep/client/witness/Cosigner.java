// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.common.Hashing;
import java.io.IOException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Holds the Ed25519 key of a witness. */
public interface Cosigner {
  /** A SubjectPublicKeyInfo in DER. */
  byte[] publicKey();

  byte[] sign(byte[] message) throws IOException;

  /**
   * The key as others trust it.
   *
   * @param name null for one that follows from the key, because verifiers take two keys of one name
   *     for one witness
   */
  default VerifierKey verifierKey(@Nullable String name) {
    String derived = "witness-" + HexFormat.of().formatHex(Hashing.sha256(publicKey()), 0, 6);
    return VerifierKey.ofDer(
        name == null ? derived : name, VerifierKey.Type.COSIGNATURE, publicKey());
  }
}
