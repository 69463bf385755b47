// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import java.time.Duration;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Decides when concurrent calls leave together, as the nodes do with group commit. A lone call
 * leaves at once. While a batch is in flight, the next calls gather.
 *
 * <p>Callers that were answered together tend to call again together. So after a response, the next
 * batch lingers briefly for them. Otherwise they would split into two groups that wait for each
 * other forever.
 */
final class Coalescer {
  /** No call waits longer, even if the batch before it hangs. */
  static final Duration MAX_WAIT = Duration.ofMillis(25);

  private static final long LINGER_NANOS = 100_000;
  private static final long LINGER_NANOS_PER_CALL = 20_000;
  private static final long MAX_LINGER_NANOS = 2_000_000;

  private final ClusterConnection connection;
  private final BatchFormat<?, ?> format;

  // Guarded by this.
  private @Nullable CoalescedCall open;
  private @Nullable Future<?> timer;
  private long timerNanos;

  /** The last batch that was sent, until all its callers are answered. */
  private @Nullable CoalescedCall inFlight;

  /** How many answered callers have not called again. */
  private int expected;

  private long lingerUntilNanos = System.nanoTime();

  Coalescer(ClusterConnection connection, BatchFormat<?, ?> format) {
    this.connection = connection;
    this.format = format;
  }

  void add(CoalescedCall.Item<?> item) {
    CoalescedCall ready;
    synchronized (this) {
      if (open == null) {
        open = new CoalescedCall(connection, format, this::answer);
      }
      open.add(item);
      boolean isLastExpected = expected > 0 && --expected == 0;
      ready = open.isFull() || isLastExpected ? take() : takeOrWait();
    }
    send(ready);
  }

  private void answer(CoalescedCall batch, Runnable answerCallers) {
    synchronized (this) {
      if (batch.equals(inFlight)) {
        expected = batch.size();
      }
    }
    try {
      answerCallers.run();
    } finally {
      send(answered(batch));
    }
  }

  private synchronized @Nullable CoalescedCall answered(CoalescedCall batch) {
    if (!batch.equals(inFlight)) {
      return null;
    }
    inFlight = null;
    lingerUntilNanos =
        System.nanoTime()
            + Math.min(MAX_LINGER_NANOS, LINGER_NANOS + expected * LINGER_NANOS_PER_CALL);
    return open == null ? null : takeOrWait();
  }

  /** Takes the open batch, or sets its timer. That is never postponed. */
  private @Nullable CoalescedCall takeOrWait() {
    long now = System.nanoTime();
    long wait = inFlight == null ? lingerUntilNanos - now : MAX_WAIT.toNanos();
    if (wait <= 0) {
      return take();
    }
    if (timer == null || timerNanos - now > wait) {
      cancelTimer();
      CoalescedCall batch = open;
      timerNanos = now + wait;
      timer = connection.schedule(() -> send(takeIfOpen(batch)), wait);
    }
    // A closed connection has no timer, and fails the batch at once.
    return timer == null ? take() : null;
  }

  private synchronized @Nullable CoalescedCall takeIfOpen(@Nullable CoalescedCall batch) {
    return open != null && open.equals(batch) ? take() : null;
  }

  private @Nullable CoalescedCall take() {
    cancelTimer();
    expected = 0;
    inFlight = open;
    open = null;
    return inFlight;
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }

  private static void send(@Nullable CoalescedCall batch) {
    if (batch != null) {
      batch.send();
    }
  }
}
