// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Retires a key, or revokes certificates.
 *
 * @param fingerprint empty if {@code issuedBefore} is set
 * @param principal whose certificates; empty to retire a key
 */
public record TrustCommand(String fingerprint, String principal, @Nullable Instant issuedBefore) {
  public static TrustCommand retire(String fingerprint) {
    return new TrustCommand(fingerprint, "", null);
  }

  /** The same as that of its {@link Retirement}. */
  public String id() {
    return fingerprint.isEmpty() ? principal : fingerprint;
  }
}
