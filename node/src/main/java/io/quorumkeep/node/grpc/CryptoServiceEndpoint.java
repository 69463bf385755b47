// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.node.api.Api;
import io.quorumkeep.node.api.Computations;
import io.quorumkeep.node.api.replicated.ErrorCatalog;
import io.quorumkeep.node.api.replicated.RefusedException;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.CryptoServiceGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Serves {@code quorumkeep.v1.CryptoService}: one request in a call, or many. */
final class CryptoServiceEndpoint {
  /** Items of one call. */
  static final int MAX_ITEMS = 256;

  private static final String REQUEST_ID = "request_id";

  private final Calls calls;
  private final Computations computations;

  CryptoServiceEndpoint(Calls calls, Computations computations) {
    this.calls = calls;
    this.computations = computations;
  }

  ServerServiceDefinition definition() {
    ServiceDescriptor service = CryptoServiceGrpc.getServiceDescriptor();
    ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(service);
    for (MethodDescriptor<?, ?> method : service.getMethods()) {
      if (method != CryptoServiceGrpc.getComputeMethod()) {
        addOne(definition, method);
      }
    }
    definition.addMethod(
        CryptoServiceGrpc.getComputeMethod(),
        ServerCalls.asyncUnaryCall(
            (ComputeRequest request, StreamObserver<ComputeResponse> observer) ->
                calls.answer(observer, "", caller -> many(caller, request))));
    return definition.build();
  }

  private <Q, A> void addOne(
      ServerServiceDefinition.Builder definition, MethodDescriptor<Q, A> method) {
    definition.addMethod(
        method,
        ServerCalls.asyncUnaryCall(
            (Q asked, StreamObserver<A> observer) -> {
              Message request = (Message) asked;
              calls.answer(
                  observer,
                  idOf(request),
                  caller ->
                      computations
                          .answer(
                              caller.origin(),
                              List.of(new Computations.Asked(request, caller.id())),
                              caller.timeout())
                          .thenCompose(answers -> answers.get(0)));
            }));
  }

  private static String idOf(Message request) {
    return (String) request.getField(request.getDescriptorForType().findFieldByName(REQUEST_ID));
  }

  private CompletableFuture<ComputeResponse> many(Api.Caller caller, ComputeRequest request) {
    List<ComputeItem> items = request.getItemsList();
    if (items.isEmpty() || items.size() > MAX_ITEMS) {
      throw RefusedException.ofField(
          items.isEmpty() ? ErrorCatalog.INVALID_ARGUMENT : ErrorCatalog.TOO_MANY_ITEMS,
          "items",
          "a call has 1 to " + MAX_ITEMS + " items");
    }
    List<Computations.Asked> asked = new ArrayList<>(items.size());
    List<FieldDescriptor> operations = new ArrayList<>(items.size());
    for (ComputeItem item : items) {
      FieldDescriptor operation = operationOf(item);
      Message one = (Message) item.getField(operation);
      operations.add(operation);
      String id = idOf(one);
      asked.add(new Computations.Asked(one, id.isEmpty() ? caller.id() : calls.ids().of(id)));
    }
    return computations
        .answer(caller.origin(), asked, caller.timeout())
        .thenApply(
            answers -> {
              ComputeResponse.Builder response = ComputeResponse.newBuilder();
              for (int i = 0; i < answers.size(); i++) {
                response.addResults(
                    result(operations.get(i).getName(), answers.get(i), asked.get(i).id()));
              }
              return response.build();
            });
  }

  private static FieldDescriptor operationOf(ComputeItem item) {
    FieldDescriptor operation =
        item.getOneofFieldDescriptor(ComputeItem.getDescriptor().getOneofs().get(0));
    if (operation == null) {
      throw RefusedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "items", "an item names no operation");
    }
    return operation;
  }

  /**
   * The result of one item.
   *
   * @param answer is done
   */
  private static ComputeResult result(
      String operation, CompletableFuture<Message> answer, RequestId id) {
    ComputeResult.Builder result = ComputeResult.newBuilder();
    try {
      return result
          .setField(ComputeResult.getDescriptor().findFieldByName(operation), answer.join())
          .build();
    } catch (CompletionException e) {
      return result.setError(Errors.of(e, id)).build();
    }
  }
}
