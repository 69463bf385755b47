// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import java.time.Instant;
import java.util.List;

/**
 * What a revocation can name of a certificate.
 *
 * @param fingerprints of its key, and then of the keys of its issuers
 * @param issuedAt its notBefore
 */
public record CertificateKeys(List<String> fingerprints, Instant issuedAt) {
  public CertificateKeys {
    fingerprints = List.copyOf(fingerprints);
  }
}
