// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

import java.time.Instant;

/** The clocks of the machine. */
public final class SystemTime implements TimeSource {
  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }
}
