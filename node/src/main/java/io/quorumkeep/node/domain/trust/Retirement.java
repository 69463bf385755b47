// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

import io.quorumkeep.node.domain.Principal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A {@link TrustCommand} that is in force. It is never undone. */
public record Retirement(
    TrustKind kind,
    String fingerprint,
    String principal,
    @Nullable Instant issuedBefore,
    Instant at,
    Principal by) {
  public String id() {
    return fingerprint.isEmpty() ? principal : fingerprint;
  }

  /** Whether its holder could get an epoch secret. Recovery keys have a rule of their own. */
  boolean needsNewEpoch() {
    return switch (kind) {
      case UNSEAL_KEY, CLUSTER_CA, UNKNOWN -> true;
      case CERTIFICATE -> principal.matches("spiffe://[^/]+/node/[^/]+");
      case RECOVERY_KEY, CLIENT_CA -> false;
    };
  }
}
