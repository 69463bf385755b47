// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.LiftSealResponse;
import java.util.concurrent.CompletableFuture;

/** Lets the nodes ask for their root keys again after the cluster was sealed by command. */
final class LiftSealOperation
    implements Operation<LiftSealRequest, LiftSealResponse, SealOperations.Dependencies> {
  @Override
  public ParsedRequest.Change read(LiftSealRequest request, Settled settled) {
    var unused = RequestFieldParser.reason(request.getReason());
    return new ParsedRequest.LiftSeal(0);
  }

  @Override
  public CompletableFuture<LiftSealResponse> answer(
      LiftSealRequest request, CommandOutcome outcome, SealOperations.Dependencies deps) {
    return deps.seals()
        .settled()
        .thenApply(done ->
            LiftSealResponse.newBuilder().setStatus(UnsealOperation.status(deps.shares())).build());
  }
}
