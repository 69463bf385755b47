// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.v1.GetSealStatusRequest;
import io.quorumkeep.v1.GetSealStatusResponse;
import java.util.concurrent.CompletableFuture;

/** Says whether this node is sealed. */
final class GetSealStatusOperation
    implements LocalOperation<
        GetSealStatusRequest, GetSealStatusResponse, SealOperations.Dependencies> {
  @Override
  public CompletableFuture<Done<GetSealStatusRequest, GetSealStatusResponse>> answerHere(
      GetSealStatusRequest request, SealOperations.Dependencies deps) {
    return CompletableFuture.completedFuture(
        new Done<>(
            GetSealStatusResponse.newBuilder()
                .setStatus(UnsealOperation.status(deps.shares()))
                .build(),
            null));
  }
}
