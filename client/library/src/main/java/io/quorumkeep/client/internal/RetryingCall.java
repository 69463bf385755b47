// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Retries one request until a node responds or rejects it, or the deadline passes. All attempts
 * have the same request id, and each goes to the next node.
 *
 * <p>If a node does not answer at all, the client gives it up after half of the time that is left.
 * So a node that hangs does not use up the deadline. This happens only once. The next attempt may
 * use all the time that is left, because the whole cluster may be slow.
 */
final class RetryingCall<A> implements Attempt.Observer<A> {
  /** What fails inside of a node may work at another, but hardly gets better with time. */
  private static final int MAX_INTERNAL_ERRORS = 16;

  private final ClusterConnection connection;
  private final Attempt.Sender<A> sender;
  private final String requestId;
  private final Duration deadline;
  private final long deadlineNanos;
  private final CompletableFuture<A> result = new CompletableFuture<>();

  /** The nodes that received the request. */
  private final Set<String> asked = new LinkedHashSet<>();

  // Only one attempt runs at a time, and the timer hands these fields over to the next one.
  private int attempts;
  private int internalErrors;

  private boolean wasSilent;
  private @Nullable QuorumkeepException lastFailure;
  private @Nullable QuorumkeepException lastAnswer;
  private boolean outcomeUnknown;
  private volatile @Nullable Attempt running;

  /**
   * Prepares a call.
   *
   * @param deadline for all attempts together
   */
  RetryingCall(
      ClusterConnection connection, Attempt.Sender<A> sender, String requestId, Duration deadline) {
    this.connection = connection;
    this.sender = sender;
    this.requestId = requestId;
    this.deadline = deadline;
    this.deadlineNanos = System.nanoTime() + deadline.toNanos();
  }

  /** Starts the call. Cancelling the future cancels it. */
  CompletableFuture<A> start() {
    attempt();
    var unused = result.whenComplete((answer, failure) -> cancelIfGivenUp());
    return result;
  }

  private void attempt() {
    if (result.isDone()) {
      return;
    }
    long remaining = deadlineNanos - System.nanoTime();
    QuorumkeepException last = lastFailure;
    if (remaining <= 0 && last != null) {
      giveUp(last);
      return;
    }
    attempts++;
    long allowed = wasSilent || attempts == connection.maxAttempts() ? remaining : remaining / 2;
    running = sender.send(attempts, allowed, this);
    if (result.isDone()) {
      cancelIfGivenUp();
    }
  }

  @Override
  public void answered(A response, String node) {
    result.complete(response);
  }

  @Override
  public void failed(Throwable thrown, String node) {
    QuorumkeepException failure = ExceptionTranslator.ofCall(thrown, requestId);

    boolean arrived = !node.isEmpty();
    if (arrived && !node.equals(Attempt.ANY_NODE)) {
      asked.add(node);
    }
    boolean silent = failure.code() == ErrorCode.DEADLINE_EXCEEDED;
    wasSilent |= silent;
    lastFailure = failure;
    lastAnswer = silent ? lastAnswer : failure;
    boolean lastWord = !silent && !failure.retryable();
    outcomeUnknown = (failure.outcomeUnknown() && arrived) || (outcomeUnknown && !decides(failure));
    long remaining = deadlineNanos - System.nanoTime();
    long wait = connection.backoffNanos(attempts, failure.failure());
    internalErrors += failure.code() == ErrorCode.INTERNAL ? 1 : 0;
    boolean enough =
        internalErrors >= MAX_INTERNAL_ERRORS
            || (attempts >= connection.maxAttempts() && !ExceptionTranslator.isOfBusyNode(thrown));
    if (lastWord || enough || wait >= remaining) {
      giveUp(failure);
      return;
    }
    connection.noteUnavailable(failure);
    if (!connection.later(this::attempt, wait)) {
      giveUp(failure);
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
    // Without a request id there is nothing that the caller could repeat or look up.
    Failure failure =
        last.failure().of(requestId, attempts, outcomeUnknown && !requestId.isEmpty());
    boolean nobodyAnswered =
        failure.code() == ErrorCode.DEADLINE_EXCEEDED || failure.code() == ErrorCode.UNAVAILABLE;
    if (nobodyAnswered && !failure.reason().equals(ExceptionTranslator.TLS_REASON)) {
      failure = failure.explained(explanation(failure));
    }
    result.completeExceptionally(QuorumkeepException.of(failure, last.getCause()));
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

  private void cancelIfGivenUp() {
    Attempt attempt = running;
    if (result.isCancelled()
        && attempt != null
        && (!attempt.resetsStream() || connection.mayReset())) {
      attempt.cancel();
    }
  }
}
