// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Makes request ids. They are UUIDs of version 7 (RFC 9562, section 5.7), which begin with the
 * time. Nodes accept any UUID, but keep them sorted, and sorting is cheaper if new ids are greater
 * than old ones.
 *
 * <p>Each thread has a random generator of its own. {@code UUID.randomUUID} uses one for all
 * threads, which slows down the busiest callers.
 */
final class RequestIdGenerator {
  private static final ThreadLocal<SecureRandom> RANDOM =
      ThreadLocal.withInitial(SecureRandom::new);

  private static final ThreadLocal<SplittableRandom> FAST_RANDOM =
      ThreadLocal.withInitial(() -> new SplittableRandom(RANDOM.get().nextLong()));

  private RequestIdGenerator() {}

  /** Cheaper, for a key use: its ID finds the audit record, but deduplicates nothing. */
  static UUID nextForUse() {
    SplittableRandom random = FAST_RANDOM.get();
    return version7(System.currentTimeMillis(), random.nextLong(), random.nextLong());
  }

  static UUID next() {
    SecureRandom random = RANDOM.get();
    return version7(System.currentTimeMillis(), random.nextLong(), random.nextLong());
  }

  /** The id of a moment; of the random bits, the lower 12 and 62 are used. */
  static UUID version7(long unixMillis, long random12, long random62) {
    long high = (unixMillis << 16) | 0x7000L | (random12 & 0xfffL);
    long low = (random62 & 0x3fff_ffff_ffff_ffffL) | 0x8000_0000_0000_0000L;
    return new UUID(high, low);
  }
}
