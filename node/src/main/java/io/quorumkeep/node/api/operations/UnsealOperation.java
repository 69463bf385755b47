// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.keys.unseal.ShareRefusedException;
import io.quorumkeep.node.keys.unseal.UnsealShareCollector;
import io.quorumkeep.v1.SealStatus;
import io.quorumkeep.v1.UnsealRequest;
import io.quorumkeep.v1.UnsealResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Takes one share of the unseal key. */
final class UnsealOperation
    implements LocalOperation<UnsealRequest, UnsealResponse, SealOperations.Dependencies> {
  /** No grant is checked, and one false share makes the nodes forget the true ones. */
  @Override
  public boolean needsCertificate() {
    return true;
  }

  @Override
  public CompletableFuture<Done<UnsealRequest, UnsealResponse>> answerHere(
      UnsealRequest request, SealOperations.Dependencies deps) {
    return deps.shares()
        .enter(request.getShare().toByteArray())
        .handle((entered, failure) -> {
          if (failure != null) {
            throw refusal(failure);
          }
          UnsealResponse answer =
              UnsealResponse.newBuilder().setStatus(status(deps.shares())).build();
          return new Done<>(
              answer,
              entered.number() == 0
                  ? null
                  : UnsealRequest.newBuilder()
                      .setShareNumber(entered.number())
                      .setLiftedSeal(entered.liftedSeal())
                      .build());
        });
  }

  /** Enough shares are a right of their own, so they also lift a seal by command. */
  @Override
  public ParsedRequest.Change read(UnsealRequest request, Settled settled) {
    return request.getLiftedSeal() == 0
        ? new ParsedRequest.Happened()
        : new ParsedRequest.LiftSeal(request.getLiftedSeal());
  }

  private static RuntimeException refusal(Throwable failure) {
    Throwable cause = CompletionExceptions.unwrap(failure);
    return cause instanceof ShareRefusedException refused
        ? RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT, "share", String.valueOf(refused.getMessage()))
        : new CompletionException(cause);
  }

  static SealStatus status(UnsealShareCollector shares) {
    UnsealShareCollector.Status status = shares.status();
    return SealStatus.newBuilder()
        .setSealed(status.whySealed().isPresent())
        .setReason(status.whySealed().orElse(""))
        .setUnsealKey(status.unsealKey())
        .setThreshold(status.threshold())
        .addAllEnteredShares(status.entered())
        .build();
  }
}
