// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.batch.Intent;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.erasure.ErasureCertificate;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.FinalizeDestructionResponse;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.GetErasureResponse;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.ListErasuresResponse;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The operations of {@code ErasureService}. */
final class ErasureOperations {
  private ErasureOperations() {}

  static void declare(Operations to) {
    to.add(
        FinalizeDestructionRequest.getDefaultInstance(),
        FinalizeDestructionResponse.getDefaultInstance(),
        new Start());
    to.question(
        GetErasureRequest.getDefaultInstance(),
        GetErasureResponse.getDefaultInstance(),
        request ->
            (sight, workshop) ->
                GetErasureResponse.newBuilder()
                    .setErasure(ErasureMessages.erasure(workshop.queries().erasure()))
                    .build());
    to.question(
        ListErasuresRequest.getDefaultInstance(),
        ListErasuresResponse.getDefaultInstance(),
        request -> {
          PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
          long before = page.afterNumbers()[0];
          return (sight, workshop) -> {
            Page<ErasureCertificate, io.quorumkeep.v1.ErasureCertificate> found =
                page.of(
                    workshop.queries().certificates(before, page.size() + 1),
                    ErasureMessages::certificate);
            return ListErasuresResponse.newBuilder()
                .addAllCertificates(found.messages())
                .setNextPageToken(found.next(last -> last.number() + "-0"))
                .build();
          };
        });
  }

  /** Settles who must take part: all members that are configured. */
  private static final class Start
      implements Operation<FinalizeDestructionRequest, FinalizeDestructionResponse> {
    @Override
    public Settled settle(
        FinalizeDestructionRequest request, Workshop workshop, @Nullable Reason refused) {
      return Settled.ofMembers(workshop.cluster().memberNames());
    }

    @Override
    public Intent.Change read(FinalizeDestructionRequest request, Settled settled) {
      String reason = ReplicatedFields.reason(request.getReason());
      return new Intent.StartErasure(
          ReplicatedFields.value(
              "reason", () -> new ErasureCommand.Start(settled.members(), reason, false)));
    }

    @Override
    public CompletableFuture<FinalizeDestructionResponse> answer(
        FinalizeDestructionRequest request, Outcome outcome, Workshop workshop) {
      return workshop
          .queries()
          .read(
              () ->
                  FinalizeDestructionResponse.newBuilder()
                      .setErasure(ErasureMessages.erasure(workshop.queries().erasure()))
                      .build());
    }
  }
}
