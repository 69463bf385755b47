// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How much may wait on this node beside what the log has in hand, such as data that is to be
 * encrypted when the log has evaluated the use. It has a bound of its own, fair to all callers.
 */
public final class PayloadBudget {
  private static final int MAX_CALLS = 16_384;
  private static final long MAX_BYTES = 64L << 20;

  /** What a call counts for beside its data. */
  private static final int CALL_BYTES = 512;

  private final FairQuota quota;

  /** Room for the data of computations. */
  public PayloadBudget() {
    this(MAX_CALLS, MAX_BYTES);
  }

  public PayloadBudget(int maxCalls, long maxBytes) {
    this.quota = new FairQuota(maxCalls, maxBytes);
  }

  /** Room that a call has taken. */
  @FunctionalInterface
  public interface Reservation {
    /** Gives the room back; once. */
    void release();
  }

  /**
   * Takes room for the data of a call. Null if there is none: the caller has to try again later.
   *
   * @param caller a principal, or the address of one who is not known yet
   */
  public @Nullable Reservation take(Object caller, int bytes) {
    int size = Math.addExact(bytes, CALL_BYTES);
    FairQuota.Share share = quota.enter(caller, size);
    return share == null ? null : () -> quota.leave(share, size);
  }

  /** Takes room for a call while it works. Fails with {@code OVERLOADED} if there is none. */
  public <T> CompletableFuture<T> during(Object caller, Supplier<CompletableFuture<T>> work) {
    Reservation held = take(caller, 0);
    if (held == null) {
      return CompletableFuture.failedFuture(new RequestFailedException(RequestFailure.OVERLOADED));
    }
    return CompletableFuture.completedFuture(work)
        .thenCompose(Supplier::get)
        .whenComplete((done, failure) -> held.release());
  }
}
