// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import io.quorumkeep.text.PemBlock;

/**
 * The public key of one version of a key pair, for others to verify or to encrypt with.
 *
 * @param keyVersion the full name of the version
 * @param algorithm the kind of key, such as {@code EC_P256}
 * @param der a SubjectPublicKeyInfo, which all libraries read
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record VersionedPublicKey(String keyVersion, String algorithm, byte[] der) {
  /** The same as text. */
  public String pem() {
    return PemBlock.ofPublicKey(der);
  }

  /**
   * The same as a JSON Web Key (RFC 7517 and 8037), whose {@code kid} is the name of the version.
   *
   * @throws IllegalArgumentException if the standards know no such keys: those for encapsulation,
   *     and post-quantum signatures
   */
  public String jwk() {
    return JsonWebKey.of(this);
  }
}
