// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.erasure.ErasureCertificate;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.FinalizeDestructionResponse;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.GetErasureResponse;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.ListErasuresResponse;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The operations of {@code ErasureService}. */
public final class ErasureOperations {
  private ErasureOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(StateQueries queries, ClusterView cluster) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.add(
        FinalizeDestructionRequest.getDefaultInstance(),
        FinalizeDestructionResponse.getDefaultInstance(),
        new Start());
    to.question(
        GetErasureRequest.getDefaultInstance(),
        GetErasureResponse.getDefaultInstance(),
        request ->
            (visibility, deps) ->
                GetErasureResponse.newBuilder()
                    .setErasure(
                        ErasureMessages.erasure(deps.queries().erasure(), deps.queries().offsite()))
                    .build());
    to.question(
        ListErasuresRequest.getDefaultInstance(),
        ListErasuresResponse.getDefaultInstance(),
        request -> {
          PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
          long before = page.afterNumbers()[0];
          return (visibility, deps) -> {
            Page<ErasureCertificate, io.quorumkeep.v1.ErasureCertificate> found =
                page.of(
                    deps.queries().certificates(before, page.size() + 1),
                    ErasureMessages::certificate);
            return ListErasuresResponse.newBuilder()
                .addAllCertificates(found.messages())
                .setNextPageToken(found.next(last -> last.number() + "-0"))
                .build();
          };
        });
    return to;
  }

  /** Settles who must take part: all members that are configured. */
  private static final class Start
      implements Operation<FinalizeDestructionRequest, FinalizeDestructionResponse, Dependencies> {
    @Override
    public Settled settle(
        FinalizeDestructionRequest request, Dependencies deps, @Nullable RejectionReason refused) {
      return Settled.ofMembers(deps.cluster().memberNames());
    }

    @Override
    public ParsedRequest.Change read(FinalizeDestructionRequest request, Settled settled) {
      String reason = RequestFieldParser.reason(request.getReason());
      return new ParsedRequest.StartErasure(
          RequestFieldParser.value(
              "reason", () -> new ErasureCommand.Start(settled.members(), reason, false)));
    }

    @Override
    public CompletableFuture<FinalizeDestructionResponse> answer(
        FinalizeDestructionRequest request, CommandOutcome outcome, Dependencies deps) {
      return deps.queries()
          .read(() ->
              FinalizeDestructionResponse.newBuilder()
                  .setErasure(
                      ErasureMessages.erasure(deps.queries().erasure(), deps.queries().offsite()))
                  .build());
    }
  }
}
