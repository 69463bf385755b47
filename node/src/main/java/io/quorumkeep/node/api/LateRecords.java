// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.state.commit.NodeCommands;
import io.quorumkeep.node.state.commit.Payloads;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.commit.Submissions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts on record what a node did without the log, as soon as the log works. It tries for an hour;
 * by then people have found out why no node leads. Each try has the same request id, so there is
 * one record at most.
 *
 * <p>Only so many records may wait. Room is taken before anything is done, so nothing is done that
 * could not be recorded.
 */
final class LateRecords {
  private static final Logger LOG = LoggerFactory.getLogger(LateRecords.class);
  private static final int PAUSE_SECONDS = 5;
  private static final int ATTEMPTS = 720;
  private static final int MAX_RECORDS = 1_024;
  private static final long MAX_BYTES = 4L << 20;

  private final Submissions submissions;
  private final Executor worker;
  private final Payloads room = new Payloads(MAX_RECORDS, MAX_BYTES);

  LateRecords(Submissions submissions, Executor worker) {
    this.submissions = submissions;
    this.worker = worker;
  }

  /**
   * Takes room for the record of something that is about to be done.
   *
   * @param bytes of the request; its record is no longer than that
   * @throws RequestFailedException if as many records wait as may
   */
  Payloads.Held reserve(Principal caller, int bytes) {
    Payloads.Held held = room.take(caller, bytes);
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
      Submissions.Request request,
      CommandBody.Request body,
      BooleanSupplier isKnown,
      Payloads.Held held) {
    attempt(request, body, isKnown, held, ATTEMPTS);
  }

  /** After a crash, a node may not know the feature level until it has applied the log again. */
  private CompletableFuture<Outcome> record(
      Submissions.Request request, CommandBody.Request body, BooleanSupplier isKnown) {
    if (isKnown.getAsBoolean()) {
      return submissions.submit(request, body);
    }
    return submissions
        .submit(request, NodeCommands.BARRIER)
        .thenCompose(
            caughtUp ->
                isKnown.getAsBoolean()
                    ? submissions.submit(request, body)
                    : CompletableFuture.completedFuture(caughtUp));
  }

  private void attempt(
      Submissions.Request request,
      CommandBody.Request body,
      BooleanSupplier isKnown,
      Payloads.Held held,
      int attempts) {
    var unused =
        record(request, body, isKnown)
            .whenComplete(
                (outcome, failure) -> {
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
