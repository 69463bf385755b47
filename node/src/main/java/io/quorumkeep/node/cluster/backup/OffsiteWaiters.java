// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.runtime.time.Scheduler;
import java.time.Duration;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Holds responses back until their change is off-site, for a limited time. */
public final class OffsiteWaiters {
  private static final int MAX_WAITERS = 10_000;

  private final Supplier<OffsiteRule> rule;
  private final Scheduler scheduler;
  private final NavigableSet<Waiter> waiters =
      new TreeSet<>(Comparator.comparingLong(Waiter::sequence).thenComparingLong(Waiter::number));
  private long count;

  private record Waiter(long sequence, long number, CompletableFuture<Boolean> confirmed) {}

  /** Futures that had to wait complete on {@code scheduler}. */
  public OffsiteWaiters(Supplier<OffsiteRule> rule, Scheduler scheduler) {
    this.rule = rule;
    this.scheduler = scheduler;
  }

  public OffsiteRule rule() {
    return rule.get();
  }

  /** Completes with whether an audit record is off-site; at once if the copies are down. */
  public synchronized CompletableFuture<Boolean> await(long sequence, Duration timeout) {
    OffsiteRule now = rule.get();
    boolean confirmed = now.state().confirmedSequence() >= sequence;
    if (confirmed || now.state().isStalled(now.now()) || waiters.size() >= MAX_WAITERS) {
      return CompletableFuture.completedFuture(confirmed);
    }
    Waiter waiter = new Waiter(sequence, count++, new CompletableFuture<>());
    waiters.add(waiter);
    scheduler.after(
        timeout,
        () -> {
          if (remove(waiter)) {
            waiter.confirmed().complete(false);
          }
        });
    return waiter.confirmed();
  }

  private synchronized boolean remove(Waiter waiter) {
    return waiters.remove(waiter);
  }

  /** To be called after each entry. */
  public synchronized void applied() {
    long confirmed = waiters.isEmpty() ? 0 : rule.get().state().confirmedSequence();
    while (!waiters.isEmpty() && waiters.first().sequence() <= confirmed) {
      completeFirst(true);
    }
  }

  public synchronized void stop() {
    while (!waiters.isEmpty()) {
      completeFirst(false);
    }
  }

  private void completeFirst(boolean confirmed) {
    Waiter first = waiters.first();
    waiters.remove(first);
    scheduler.execute(() -> first.confirmed().complete(confirmed));
  }
}
