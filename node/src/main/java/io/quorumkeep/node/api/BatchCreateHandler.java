// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.api.operations.FeatureGate;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.BatchCreateKeysResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.CreateKeyResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves {@code BatchCreateKeys}. Each item is answered as if it had been sent alone. */
record BatchCreateHandler(OperationDispatcher api) {
  /** {@code alone} answers one item, and fails with {@link ApiException}. */
  CompletableFuture<BatchCreateKeysResponse> answer(
      Origin origin,
      BatchCreateKeysRequest request,
      Function<CreateKeyRequest, CompletableFuture<CreateKeyResponse>> alone) {
    FeatureGate.requireKnownFields(request);
    RetrievalMessages.checkSize(request.getRequestsCount());
    List<CompletableFuture<CreateKeyResult>> results =
        api.together(
            origin,
            request.getRequestsCount(),
            () ->
                request.getRequestsList().stream()
                    .map(item -> alone.apply(item).handle(BatchCreateHandler::resultOf))
                    .toList());
    return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
        .thenApply(done ->
            BatchCreateKeysResponse.newBuilder()
                .addAllResults(results.stream().map(CompletableFuture::join).toList())
                .build());
  }

  private static CreateKeyResult resultOf(CreateKeyResponse created, @Nullable Throwable failure) {
    CreateKeyResult.Builder result = CreateKeyResult.newBuilder();
    return failure == null
        ? result.setCreated(created).build()
        : result.setError(ErrorStatusMapper.of(failure, null)).build();
  }
}
