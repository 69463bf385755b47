// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Serves {@code Compute}: many computations in one call, each with an outcome of its own. */
final class BatchComputeHandler {
  static final int MAX_ITEMS = 1_000;

  private final CryptoDispatcher cryptoDispatcher;
  private final RequestIdReader ids;

  BatchComputeHandler(CryptoDispatcher cryptoDispatcher, RequestIdReader ids) {
    this.cryptoDispatcher = cryptoDispatcher;
    this.ids = ids;
  }

  CompletableFuture<ComputeResponse> answer(
      OperationDispatcher.Caller caller, ComputeRequest request) {
    List<ComputeItem> items = request.getItemsList();
    if (items.isEmpty() || items.size() > MAX_ITEMS) {
      throw RequestRejectedException.ofField(
          items.isEmpty() ? ErrorCatalog.INVALID_ARGUMENT : ErrorCatalog.TOO_MANY_ITEMS,
          "items",
          "a call must have 1 to " + MAX_ITEMS + " items");
    }
    cryptoDispatcher.requireRoom(caller.origin(), items.size());
    List<CryptoDispatcher.IdentifiedRequest> asked = new ArrayList<>(items.size());
    List<FieldDescriptor> operations = new ArrayList<>(items.size());
    for (ComputeItem item : items) {
      FieldDescriptor operation = operationOf(item);
      Message one = (Message) item.getField(operation);
      operations.add(operation);
      String id = RequestIdReader.textOf(one);
      asked.add(
          new CryptoDispatcher.IdentifiedRequest(one, id.isEmpty() ? caller.id() : ids.of(id)));
    }
    return cryptoDispatcher
        .answer(caller.origin(), asked, caller.timeout())
        .thenApply(answers -> {
          ComputeResponse.Builder response = ComputeResponse.newBuilder();
          for (int i = 0; i < answers.size(); i++) {
            response.addResults(
                result(operations.get(i).getNumber(), answers.get(i), asked.get(i).id()));
          }
          return response.build();
        });
  }

  private static FieldDescriptor operationOf(ComputeItem item) {
    FieldDescriptor operation =
        item.getOneofFieldDescriptor(ComputeItem.getDescriptor().getOneofs().get(0));
    if (operation == null) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "items", "an item has no operation");
    }
    return operation;
  }

  /**
   * The result of one item.
   *
   * @param operation the number of its field, which is the same in an item and in a result
   * @param answer is done
   */
  private static ComputeResult result(
      int operation, CompletableFuture<Message> answer, RequestId id) {
    ComputeResult.Builder result = ComputeResult.newBuilder();
    try {
      return result
          .setField(ComputeResult.getDescriptor().findFieldByNumber(operation), answer.join())
          .build();
    } catch (CompletionException e) {
      return result.setError(ErrorStatusMapper.of(e, id)).build();
    }
  }
}
