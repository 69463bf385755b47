// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.node.state.commit.PayloadBudget;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Audits what a node did while the log was unavailable, as soon as the log is back. It tries for an
 * hour; by then people have found out why no node leads. Each try has the same request id, so there
 * is one record at most.
 *
 * <p>Only so many records may wait. Room is taken before anything is done, so nothing is done that
 * could not be recorded.
 */
final class DeferredAuditRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(DeferredAuditRecorder.class);
  private static final int PAUSE_SECONDS = 5;
  private static final int ATTEMPTS = 720;
  private static final int MAX_RECORDS = 1_024;
  private static final long MAX_BYTES = 4L << 20;

  private final RequestSubmitter submitter;
  private final Executor worker;
  private final PayloadBudget room = new PayloadBudget(MAX_RECORDS, MAX_BYTES);

  DeferredAuditRecorder(RequestSubmitter submitter, Executor worker) {
    this.submitter = submitter;
    this.worker = worker;
  }

  /**
   * Takes room for the record of something that is about to be done.
   *
   * @param bytes of the request; its record is no longer than that
   * @throws RequestFailedException if as many records wait as may
   */
  PayloadBudget.Reservation reserve(Principal caller, int bytes) {
    PayloadBudget.Reservation held = room.take(caller, bytes);
    if (held == null) {
      throw new RequestFailedException(RequestFailure.OVERLOADED);
    }
    return held;
  }

  /**
   * Records what was done.
   *
   * @param isKnown whether the feature level of the cluster has this operation, as of the last
   *     entry applied here
   * @param held is released when the record is there, or was given up
   */
  void add(
      RequestSubmitter.Request request,
      CommandBody.Request body,
      BooleanSupplier isKnown,
      PayloadBudget.Reservation held) {
    attempt(request, body, isKnown, held, ATTEMPTS);
  }

  /** After a crash, a node may not know the feature level until it has applied the log again. */
  private CompletableFuture<CommandOutcome> record(
      RequestSubmitter.Request request, CommandBody.Request body, BooleanSupplier isKnown) {
    if (isKnown.getAsBoolean()) {
      return submitter.submit(request, body);
    }
    return submitter
        .submit(request, InternalCommands.BARRIER)
        .thenCompose(caughtUp ->
            isKnown.getAsBoolean()
                ? submitter.submit(request, body)
                : CompletableFuture.completedFuture(caughtUp));
  }

  private void attempt(
      RequestSubmitter.Request request,
      CommandBody.Request body,
      BooleanSupplier isKnown,
      PayloadBudget.Reservation held,
      int attempts) {
    var unused =
        record(request, body, isKnown)
            .whenComplete((outcome, failure) -> {
              if (failure == null) {
                held.release();
                return;
              }
              if (attempts == 1) {
                held.release();
                LOG.error(
                    "operation {} of {} could not be recorded",
                    body.operation(),
                    request.origin().principal(),
                    failure);
                return;
              }
              CompletableFuture.delayedExecutor(PAUSE_SECONDS, TimeUnit.SECONDS, worker)
                  .execute(() -> attempt(request, body, isKnown, held, attempts - 1));
            });
  }
}
