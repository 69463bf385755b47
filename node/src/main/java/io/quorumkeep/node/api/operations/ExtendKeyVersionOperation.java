// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.ExtendKeyVersionRequest;
import io.quorumkeep.v1.ExtendKeyVersionResponse;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/** Extends the recipient-usage period of a version, and responds with that version. */
final class ExtendKeyVersionOperation
    implements Operation<
        ExtendKeyVersionRequest, ExtendKeyVersionResponse, KeyOperations.Dependencies> {
  @Override
  public ParsedRequest.Change read(ExtendKeyVersionRequest request, Settled settled) {
    KeyVersionName name = RequestFieldParser.version(request.getName());
    if (request.hasDeactivationTime() == request.getWithoutEnd()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "deactivation_time",
          "set either deactivation_time or without_end");
    }
    Instant end =
        request.getWithoutEnd()
            ? Instant.MAX
            : RequestFieldParser.timestamp("deactivation_time", request.getDeactivationTime());
    return new ParsedRequest.ChangeKey(
        new KeyCommand.Extend(
            name.key(), name.version(), end, RequestFieldParser.reason(request.getReason())));
  }

  @Override
  public CompletableFuture<ExtendKeyVersionResponse> answer(
      ExtendKeyVersionRequest request, CommandOutcome outcome, KeyOperations.Dependencies deps) {
    KeyVersionName name = RequestFieldParser.version(request.getName());
    ExtendKeyVersionResponse response =
        OperationRegistry.showing(ExtendKeyVersionResponse.getDefaultInstance(), outcome);
    StateQueries queries = deps.queries();
    return queries.read(() ->
        response.toBuilder()
            .setVersion(KeyMessages.version(RequestRejectedException.valueOf(queries.key(name))))
            .build());
  }
}
