// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.Digest;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a version knows of its escrow copy in the archive. The escrow copy itself is stored apart.
 *
 * @param commitment SHA-256 of what is in the escrow copy: only that is accepted as the version's
 *     material should it be recovered
 * @param image SHA-256 of the escrow copy
 * @param dek encrypts the stored copy; null if that was made below feature level 16
 */
public record Archive(
    Digest commitment, Digest image, Instant archivedAt, @Nullable WrappedMaterial dek) {
  public Archive(Digest commitment, Digest image, Instant archivedAt) {
    this(commitment, image, archivedAt, null);
  }
}
