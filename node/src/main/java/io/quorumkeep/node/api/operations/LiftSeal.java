// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.batch.Intent;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.LiftSealResponse;
import java.util.concurrent.CompletableFuture;

/** Lets the nodes ask for their root keys again after the cluster was sealed by command. */
final class LiftSeal
    implements Operation<LiftSealRequest, LiftSealResponse, SealOperations.Dependencies> {
  @Override
  public Intent.Change read(LiftSealRequest request, Settled settled) {
    var unused = ReplicatedFields.reason(request.getReason());
    return new Intent.LiftSeal(0);
  }

  @Override
  public CompletableFuture<LiftSealResponse> answer(
      LiftSealRequest request, Outcome outcome, SealOperations.Dependencies deps) {
    return deps.seals()
        .settled()
        .thenApply(
            done -> LiftSealResponse.newBuilder().setStatus(Unseal.status(deps.shares())).build());
  }
}
