// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A ciphertext, and what tells its version from one of the same name in a restored cluster.
 *
 * @param keyVersion the full name of the version
 * @param ciphertext what {@link QuorumkeepClient#decrypt} takes
 * @param versionCreateTime when the version was made; null below feature level 11
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record DatedCiphertext(
    String keyVersion, byte[] ciphertext, @Nullable Instant versionCreateTime) {}
