// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Retries one request until a node responds or rejects it, or the deadline passes. All attempts
 * have the same request id, and each avoids the nodes of the earlier ones.
 *
 * <p>If an attempt has no response after half of the time that is left, or its node fails a probe,
 * a second one starts beside it (hedging), and the first response counts. The client cannot tell a
 * node that hangs from one that waits for an election, so it gives up on neither. A call hedges
 * only once.
 */
final class RetryingCall<A> {
  /** What fails inside of a node may work at another, but hardly gets better with time. */
  private static final int MAX_INTERNAL_ERRORS = 16;

  private static final long WATCH_NANOS = Duration.ofSeconds(1).toNanos();

  private final ClusterConnection connection;
  private final Attempt.Sender<A> sender;
  private final String requestId;
  private final Route route;
  private final Duration deadline;
  private final long deadlineNanos;
  private final CompletableFuture<A> result = new CompletableFuture<>();

  /** The nodes that received the request. */
  private final Set<String> asked = new LinkedHashSet<>();

  // Guarded by this, as is the set above.
  private final List<Running> running = new ArrayList<>(1);
  private int scheduled;
  private int attempts;
  private int internalErrors;

  private boolean isHedged;
  private boolean isAnswered;
  private @Nullable QuorumkeepException lastFailure;
  private @Nullable QuorumkeepException lastAnswer;
  private boolean outcomeUnknown;

  /**
   * Prepares a call.
   *
   * @param deadline for all attempts together
   */
  RetryingCall(
      ClusterConnection connection,
      Attempt.Sender<A> sender,
      String requestId,
      Duration deadline,
      Route route) {
    this.route = route;
    this.connection = connection;
    this.sender = sender;
    this.requestId = requestId;
    this.deadline = deadline;
    this.deadlineNanos = System.nanoTime() + deadline.toNanos();
  }

  /** Starts the call. Cancelling the future cancels it. */
  CompletableFuture<A> start() {
    attempt();
    var unused = result.whenComplete((answer, failure) -> stillRunning().forEach(Running::cancel));
    return result;
  }

  private void attempt() {
    long remaining = deadlineNanos - System.nanoTime();
    Running next = begin(remaining);
    if (next == null) {
      giveUpIfIdle();
      return;
    }
    next.attempt = sender.send(next.leg, remaining, next);
    if (result.isDone() && stillRunning().contains(next)) {
      next.cancel();
    }
  }

  /** Null if it is too late. */
  private synchronized @Nullable Running begin(long remaining) {
    scheduled = Math.max(0, scheduled - 1);
    if (result.isDone() || (remaining <= 0 && attempts > 0)) {
      return null;
    }
    Running next = new Running(route.next());
    running.add(next);
    attempts++;
    if (!isHedged && connection.allowsAttempt(attempts, route)) {
      watch(next, System.nanoTime() + remaining / 2);
    }
    return next;
  }

  private void watch(Running attempt, long hedgeNanos) {
    attempt.hedge =
        connection.schedule(
            () -> hedgeIfDue(attempt, hedgeNanos),
            Math.min(WATCH_NANOS, hedgeNanos - System.nanoTime()));
  }

  private void hedgeIfDue(Running overdue, long hedgeNanos) {
    // All callers may be waiting, so no other call starts the probes.
    connection.probe();
    synchronized (this) {
      if (result.isDone() || !running.contains(overdue)) {
        return;
      }
      if (hedgeNanos - System.nanoTime() > 0 && !overdue.leg.isAtLostNode()) {
        watch(overdue, hedgeNanos);
        return;
      }
      isHedged = true;
      scheduled++;
    }
    overdue.leg.overdue();
    attempt();
  }

  private synchronized List<Running> stillRunning() {
    return List.copyOf(running);
  }

  private void onFailure(Running ended, Throwable thrown, String node) {
    QuorumkeepException failure =
        System.nanoTime() - deadlineNanos < 0
            ? ExceptionTranslator.ofCall(thrown, requestId)
            : ExceptionTranslator.ofLateCall(thrown, requestId);
    long wait = connection.backOff(ended.leg, failure.failure());
    synchronized (this) {
      running.remove(ended);
      note(failure, node);
      boolean goesOn =
          (failure.retryable() || failure.code() == ErrorCode.DEADLINE_EXCEEDED)
              && internalErrors < MAX_INTERNAL_ERRORS
              && (connection.allowsAttempt(attempts + scheduled, route)
                  || ExceptionTranslator.isOfBusyNode(thrown))
              && wait < deadlineNanos - System.nanoTime();
      scheduled += goesOn && connection.later(this::attempt, wait) ? 1 : 0;
    }
    connection.noteUnavailable(failure);
    if (decides(failure)) {
      giveUp(failure);
    } else {
      giveUpIfIdle();
    }
  }

  private void note(QuorumkeepException failure, String node) {
    boolean arrived = !node.isEmpty();
    if (arrived && !node.equals(Attempt.ANY_NODE)) {
      asked.add(node);
    }
    lastFailure = failure;
    lastAnswer = failure.code() == ErrorCode.DEADLINE_EXCEEDED ? lastAnswer : failure;
    outcomeUnknown = (failure.outcomeUnknown() && arrived) || (outcomeUnknown && !decides(failure));
    internalErrors += failure.code() == ErrorCode.INTERNAL ? 1 : 0;
  }

  private void giveUpIfIdle() {
    QuorumkeepException last;
    synchronized (this) {
      last = running.isEmpty() && scheduled == 0 && !isAnswered ? lastFailure : null;
    }
    if (last != null) {
      giveUp(last);
    }
  }

  /** Whether a node evaluated the request itself, so that its outcome is certain. */
  private static boolean decides(QuorumkeepException failure) {
    return switch (failure.code()) {
      case NOT_FOUND, ALREADY_EXISTS, PERMISSION_DENIED, FAILED_PRECONDITION, INVALID_ARGUMENT ->
          true;
      case UNAUTHENTICATED,
          ABORTED,
          RESOURCE_EXHAUSTED,
          UNAVAILABLE,
          DEADLINE_EXCEEDED,
          CANCELLED,
          UNIMPLEMENTED,
          INTERNAL ->
          false;
    };
  }

  private void giveUp(QuorumkeepException last) {
    result.completeExceptionally(summary(last));
  }

  private synchronized QuorumkeepException summary(QuorumkeepException last) {
    // Without a request id there is nothing that the caller could repeat or look up.
    Failure failure =
        last.failure().of(requestId, attempts, outcomeUnknown && !requestId.isEmpty());
    boolean nobodyAnswered =
        failure.code() == ErrorCode.DEADLINE_EXCEEDED || failure.code() == ErrorCode.UNAVAILABLE;
    if (nobodyAnswered && !failure.reason().equals(ExceptionTranslator.TLS_REASON)) {
      failure = failure.explained(explanation(failure));
    }
    return QuorumkeepException.of(failure, last.getCause());
  }

  /** What an engineer needs to know to find the fault. */
  private String explanation(Failure last) {
    String problem = last.description();
    if (last.code() == ErrorCode.DEADLINE_EXCEEDED) {
      QuorumkeepException answer = lastAnswer;
      problem =
          "no node responded within "
              + deadline.toMillis()
              + " ms"
              + (answer == null
                  ? ""
                  : "; the last response was: " + answer.failure().description());
    }
    return connection.nodes().explain(problem, asked);
  }

  /** An attempt until it ends. */
  private final class Running implements Attempt.Observer<A> {
    private final Route.Leg leg;
    private volatile @Nullable Attempt attempt;
    private volatile @Nullable Future<?> hedge;

    Running(Route.Leg leg) {
      this.leg = leg;
    }

    @Override
    public void answered(A response, String node) {
      cancelHedge();
      leg.answered();
      synchronized (RetryingCall.this) {
        running.remove(this);
        isAnswered = true;
      }
      result.complete(response);
    }

    @Override
    public void failed(Throwable thrown, String node) {
      cancelHedge();
      if (!result.isDone()) {
        onFailure(this, thrown, node);
      }
    }

    void cancel() {
      cancelHedge();
      Attempt sent = attempt;
      if (sent != null && (!sent.resetsStream() || connection.mayReset())) {
        sent.cancel();
      }
    }

    private void cancelHedge() {
      Future<?> timer = hedge;
      if (timer != null) {
        timer.cancel(false);
      }
    }
  }
}
