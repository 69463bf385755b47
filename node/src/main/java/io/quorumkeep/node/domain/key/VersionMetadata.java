// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.Digest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What only a version with attributes stores.
 *
 * @param digests as in {@link NewVersion}
 * @param revokedAt when the version itself was last revoked; null if it is not
 */
public record VersionMetadata(
    List<VersionAttribute> attributes,
    List<Digest> digests,
    Instant changedAt,
    @Nullable Instant revokedAt) {
  public VersionMetadata {
    attributes = List.copyOf(attributes);
    digests = List.copyOf(digests);
  }

  /** The metadata after an event of its version. */
  static @Nullable VersionMetadata after(@Nullable VersionMetadata before, KeyEvent event) {
    Instant now = event.occurredAt();
    if (event instanceof KeyEvent.AttributesSet set) {
      return before == null
          ? new VersionMetadata(set.attributes(), set.digests(), now, null)
          : new VersionMetadata(set.attributes(), before.digests, now, before.revokedAt);
    }
    if (before == null || event instanceof KeyEvent.ExpiryWarned) {
      return before;
    }
    Instant revokedAt = event instanceof KeyEvent.Reactivated ? null : before.revokedAt;
    boolean revokes =
        event instanceof KeyEvent.Deactivated || event instanceof KeyEvent.Compromised;
    return new VersionMetadata(before.attributes, before.digests, now, revokes ? now : revokedAt);
  }
}
