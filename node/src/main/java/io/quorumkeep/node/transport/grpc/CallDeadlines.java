// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.Context;
import io.grpc.Deadline;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** How long a call may take: as long as its caller waits, but never longer than {@code longest}. */
record CallDeadlines(Duration longest) {
  CallDeadlines {
    if (longest.isNegative() || longest.isZero()) {
      throw new IllegalArgumentException("the call timeout must be positive");
    }
  }

  /** What is left to the call that this thread handles. */
  Duration remaining() {
    return remaining(Context.current().getDeadline());
  }

  /**
   * What is left until {@code deadline}.
   *
   * @throws RequestRejectedException if it has passed
   */
  Duration remaining(@Nullable Deadline deadline) {
    if (deadline == null) {
      return longest;
    }
    long nanos = deadline.timeRemaining(TimeUnit.NANOSECONDS);
    if (nanos <= 0) {
      throw RequestRejectedException.of(
          ErrorCatalog.DEADLINE_EXCEEDED, "the deadline passed before the request was accepted");
    }
    return nanos < longest.toNanos() ? Duration.ofNanos(nanos) : longest;
  }
}
