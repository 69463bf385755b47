// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The time and source address of a request. Any thread may ask. */
final class RequestContext {
  private final Instant time;
  private final String source;

  /** Threads that race for it make the same value. */
  private @Nullable Network address;

  /**
   * Of one request.
   *
   * @param time log time
   * @param source its address and port, as the audit record has them
   */
  RequestContext(Instant time, String source) {
    this.time = time;
    this.source = source;
  }

  Instant time() {
    return time;
  }

  /**
   * Null if it is not known. It is read only when a grant asks for it, because that takes several
   * times as long as all the rest of the verdict.
   */
  @Nullable Network address() {
    Network known = address;
    if (known == null) {
      known = Network.ofSource(source);
      address = known;
    }
    return known;
  }
}
