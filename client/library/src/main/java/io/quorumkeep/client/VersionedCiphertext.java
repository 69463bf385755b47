// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

/**
 * A ciphertext, and the version of the key that made it.
 *
 * @param keyVersion the full name of the version
 * @param ciphertext what {@link QuorumkeepClient#decrypt} takes
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record VersionedCiphertext(String keyVersion, byte[] ciphertext) {}
