// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import org.jspecify.annotations.Nullable;

/**
 * How the material of a kind of key is made and checked: a row of {@link KeyKindRegistry}.
 *
 * <p>The material of a secret key is its bytes. The material of a key pair is a PKCS#8 structure in
 * DER, which holds the public key too where the format has room for it.
 */
public interface KeyKind {
  /** The permanent name, such as {@code EC_P256}: wrapped material is bound to it. */
  String label();

  /** New material. */
  SecretBytes generate(EntropySource entropy);

  /**
   * Checks material that somebody brings along.
   *
   * @throws io.quorumkeep.node.crypto.InvalidMaterialException if it is malformed, weak or does not
   *     fit together
   */
  void check(SecretBytes material);

  /**
   * A copy of the material for another program. It has no public key beside the private one,
   * because OpenSSL 3.0 and others cannot read that form of PKCS#8 (RFC 5958).
   */
  default SecretBytes portable(SecretBytes material) {
    return SecretBytes.takeOwnership(material.lend(byte[]::clone));
  }

  /**
   * The same material in a longer form that takes less time to use, for {@link SignatureScheme} and
   * {@link KemScheme}. Null if there is no such form.
   */
  default @Nullable SecretBytes expand(SecretBytes material) {
    return null;
  }

  /** The public key as SubjectPublicKeyInfo in DER; null for a secret key. */
  byte @Nullable [] publicKey(SecretBytes material);
}
