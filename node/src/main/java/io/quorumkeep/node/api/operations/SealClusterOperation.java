// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.v1.SealRequest;
import io.quorumkeep.v1.SealResponse;
import java.util.concurrent.CompletableFuture;

/** Seals the whole cluster, and says which members have carried it out. */
final class SealClusterOperation
    implements Operation<SealRequest, SealResponse, SealOperations.Dependencies> {
  @Override
  public ParsedRequest.Change read(SealRequest request, Settled settled) {
    var unused = RequestFieldParser.reason(request.getReason());
    return new ParsedRequest.Seal();
  }

  @Override
  public CompletableFuture<SealResponse> answer(
      SealRequest request, CommandOutcome outcome, SealOperations.Dependencies deps) {
    return deps.seals()
        .confirm()
        .thenApply(report ->
            SealResponse.newBuilder()
                .addAllSealedNodes(report.done())
                .addAllUnconfirmedNodes(report.unconfirmed())
                .build());
  }
}
