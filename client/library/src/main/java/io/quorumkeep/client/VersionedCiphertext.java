// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A ciphertext, and the version of the key that made it.
 *
 * @param keyVersion the full name of the version
 * @param ciphertext what {@link QuorumkeepClient#decrypt} takes
 * @param versionCreateTime when the version was made; null if the node is too old to say
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record VersionedCiphertext(
    String keyVersion, byte[] ciphertext, @Nullable Instant versionCreateTime) {
  /** Without the time. */
  public VersionedCiphertext(String keyVersion, byte[] ciphertext) {
    this(keyVersion, ciphertext, null);
  }
}
