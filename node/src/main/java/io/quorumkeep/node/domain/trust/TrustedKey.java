// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A public key in the configuration of a member. */
public record TrustedKey(TrustKind kind, String fingerprint) {
  static List<TrustedKey> sorted(Stream<TrustedKey> keys) {
    return keys.distinct()
        .sorted(Comparator.comparing(TrustedKey::kind).thenComparing(TrustedKey::fingerprint))
        .toList();
  }

  public String text() {
    return kind.text() + " " + fingerprint;
  }
}
