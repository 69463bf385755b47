// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.http.Routes;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.ErrorStatusMapper;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.transport.trace.CallSpans;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The services of {@code quorumkeep.v1} over gRPC. Each method hands its request to the gateway.
 */
public final class GrpcServices {
  private GrpcServices() {}

  /**
   * Makes all of them.
   *
   * @param longestCall how long a call may take that has no deadline, or a later one
   */
  public static List<ServerServiceDefinition> of(ApiGateway gateway, Duration longestCall) {
    CallDeadlines deadlines = new CallDeadlines(longestCall);
    return Routes.SERVICES.stream()
        .map(service -> definition(service, gateway, deadlines))
        .toList();
  }

  private static ServerServiceDefinition definition(
      ServiceDescriptor service, ApiGateway gateway, CallDeadlines deadlines) {
    ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(service);
    for (MethodDescriptor<?, ?> method : service.getMethods()) {
      if (method == RetrievalServiceGrpc.getStreamRetrieveKeysMethod()) {
        definition.addMethod(
            RetrievalServiceGrpc.getStreamRetrieveKeysMethod(),
            ServerCalls.asyncBidiStreamingCall(
                answers -> RetrievalStreamCall.begin(answers, gateway, deadlines)));
      } else {
        addUnary(definition, method, gateway, deadlines);
      }
    }
    return definition.build();
  }

  private static <Q, A> void addUnary(
      ServerServiceDefinition.Builder definition,
      MethodDescriptor<Q, A> method,
      ApiGateway gateway,
      CallDeadlines deadlines) {
    definition.addMethod(
        method,
        ServerCalls.asyncUnaryCall((Q request, StreamObserver<A> observer) ->
            answer((Message) request, observer, gateway, deadlines)));
  }

  /** Answers a call exactly once. gRPC has written a response out when {@code onNext} returns. */
  @SuppressWarnings("unchecked") // the gateway returns the response of the method that was called
  private static <A> void answer(
      Message request, StreamObserver<A> observer, ApiGateway gateway, CallDeadlines deadlines) {
    // From now on, answering a call that the client gave up does nothing rather than throw.
    ((ServerCallStreamObserver<?>) observer).setOnCancelHandler(() -> {});
    Duration timeout;
    try {
      timeout = deadlines.remaining();
    } catch (RequestRejectedException e) {
      observer.onError(GrpcErrors.exception(ErrorStatusMapper.of(e, null)));
      return;
    }
    CallSpans spans = CallSpans.current();
    RequestId id = spans.isRecording() ? gateway.newRequestId() : null;
    spans.requested(request, id);
    var unused =
        gateway
            .answer(
                Caller.current(),
                timeout,
                request,
                id,
                answer -> {
                  spans.responded(answer);
                  observer.onNext((A) answer);
                  return observer;
                })
            .whenComplete((sent, failure) -> {
              if (failure == null) {
                observer.onCompleted();
              } else {
                observer.onError(GrpcErrors.exception(ErrorStatusMapper.of(failure, null)));
              }
            });
  }

  /** The method as the schema has it. */
  static Descriptors.MethodDescriptor schema(MethodDescriptor<?, ?> method) {
    return ((ProtoMethodDescriptorSupplier) Objects.requireNonNull(method.getSchemaDescriptor()))
        .getMethodDescriptor();
  }
}
