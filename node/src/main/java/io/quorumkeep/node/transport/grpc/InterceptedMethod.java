// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.quorumkeep.node.api.ErrorStatusMapper;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.transport.netty.CallObserver;

/** A method of a service with the guard around it. */
final class InterceptedMethod<ReqT, RespT>
    implements ServerCallHandler<InboundMessage<ReqT>, RespT> {
  private final MethodDescriptor<ReqT, RespT> descriptor;
  private final ServerCallHandler<ReqT, RespT> endpoint;
  private final CallObserver observer;
  private final BearerTokenCheck tokens;
  private final String service;
  private final String name;

  InterceptedMethod(
      ServerMethodDefinition<ReqT, RespT> method, CallObserver observer, BearerTokenCheck tokens) {
    this.tokens = tokens;
    this.descriptor = method.getMethodDescriptor();
    this.endpoint = method.getServerCallHandler();
    this.observer = observer;
    this.service = String.valueOf(descriptor.getServiceName());
    this.name = String.valueOf(descriptor.getBareMethodName());
  }

  /** The method as gRPC is to serve it. */
  ServerMethodDefinition<InboundMessage<ReqT>, RespT> definition(int maxMessageBytes) {
    return ServerMethodDefinition.create(
        descriptor.toBuilder(
                new RequestMarshaller<>(descriptor.getRequestMarshaller(), maxMessageBytes),
                new ResponseMarshaller<RespT>())
            .build(),
        this);
  }

  MethodDescriptor<ReqT, RespT> descriptor() {
    return descriptor;
  }

  void finished(Status.Code code, long nanos) {
    observer.finished(service, name, code, nanos);
  }

  @Override
  public ServerCall.Listener<InboundMessage<ReqT>> startCall(
      ServerCall<InboundMessage<ReqT>, RespT> call, Metadata headers) {
    InterceptedCall<ReqT, RespT> guarded = new InterceptedCall<>(call, this);
    Caller caller = call.getAttributes().get(Caller.OF_CONNECTION);
    Origin origin = caller == null ? null : caller.origin();
    if (origin == null) {
      String complaint = caller == null ? "the connection was not admitted" : caller.complaint();
      guarded.close(
          ErrorStatusMapper.of(
              RequestRejectedException.of(ErrorCatalog.INVALID_IDENTITY, complaint), null));
      return new ServerCall.Listener<>() {};
    }
    Context context = Context.current().withValue(Caller.ORIGIN_OF_CALL, origin);
    Context before = context.attach();
    try {
      tokens.check(headers, origin);
      return new InterceptedCallListener<>(endpoint.startCall(guarded, headers), guarded, context);
    } catch (RuntimeException e) {
      guarded.close(ErrorStatusMapper.of(e, null));
      return new ServerCall.Listener<>() {};
    } finally {
      context.detach(before);
    }
  }
}
