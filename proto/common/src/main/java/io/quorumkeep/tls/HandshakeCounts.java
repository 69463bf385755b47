// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import java.util.concurrent.atomic.AtomicLongArray;

/** How many connections to one port have completed their handshake, for each key exchange. */
public final class HandshakeCounts {
  private final AtomicLongArray counts = new AtomicLongArray(KeyExchange.values().length);

  @SuppressWarnings("EnumOrdinal") // It never leaves this object.
  public void add(KeyExchange negotiated) {
    counts.incrementAndGet(negotiated.ordinal());
  }

  @SuppressWarnings("EnumOrdinal")
  public long of(KeyExchange negotiated) {
    return counts.get(negotiated.ordinal());
  }
}
