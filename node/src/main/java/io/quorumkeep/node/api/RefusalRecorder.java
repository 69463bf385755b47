// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts a refusal on record that a node decided by itself, before its caller learns of it. */
final class RefusalRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(RefusalRecorder.class);

  private final RequestSubmitter submitter;
  private final IntSupplier featureLevel;

  RefusalRecorder(RequestSubmitter submitter, IntSupplier featureLevel) {
    this.submitter = submitter;
    this.featureLevel = featureLevel;
  }

  /** The reason that an audit record gives for an error. */
  static RejectionReason reasonOf(ErrorCatalog error) {
    return Stream.of(RejectionReason.values())
        .filter(reason -> reason.name().equals(error.name()))
        .findFirst()
        .orElse(RejectionReason.INVALID_ARGUMENT);
  }

  /** The future never fails: the call is refused whether or not the log can be reached. */
  CompletableFuture<Void> record(RequestSubmitter.Request request, CommandBody.Refusal refusal) {
    if (!Feature.RECORDED_REFUSALS.isEnabledAt(featureLevel.getAsInt())) {
      return CompletableFuture.completedFuture(null);
    }
    return submitter
        .submit(
            new RequestSubmitter.Request(request.origin(), request.id(), 0, request.timeout()),
            refusal)
        .handle((outcome, failure) -> {
          if (failure != null) {
            LOG.debug(
                "a refusal of {} could not be recorded", request.origin().principal(), failure);
          }
          return null;
        });
  }
}
