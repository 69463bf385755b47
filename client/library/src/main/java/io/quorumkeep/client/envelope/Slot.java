// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.envelope;

import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The place of a data key in the cache. A key that was leased to encrypt never decrypts, because
 * that needs another permission.
 *
 * @param context wraps a whole array that nobody changes, as does {@code encryptedKey}
 * @param maxAge the lease to ask for
 * @param maxLife how long a data key may encrypt, over all its leases
 * @param encryptedKey null for the data key that encrypts
 */
record Slot(
    String key,
    ByteBuffer context,
    Duration maxAge,
    Duration maxLife,
    long maxMessages,
    long maxBytes,
    @Nullable ByteBuffer encryptedKey) {

  boolean encrypts() {
    return encryptedKey == null;
  }

  /** The place of a data key that decrypts. Only its age is limited. */
  Slot decrypting(byte[] encrypted) {
    return new Slot(
        key, context, maxAge, maxAge, Long.MAX_VALUE, Long.MAX_VALUE, ByteBuffer.wrap(encrypted));
  }
}
