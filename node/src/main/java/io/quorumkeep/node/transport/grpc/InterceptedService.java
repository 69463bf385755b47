// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.quorumkeep.node.transport.netty.CallObserver;
import java.util.ArrayList;
import java.util.List;

/**
 * Puts the guard around every method of a service: identity, message size, errors, and the observer
 * of calls.
 *
 * <p>It wraps the definitions rather than being an interceptor, because gRPC parses messages beyond
 * the reach of interceptors, and answers by itself when that fails.
 */
final class InterceptedService {
  private InterceptedService() {}

  static ServerServiceDefinition around(
      ServerServiceDefinition service,
      int maxMessageBytes,
      CallObserver observer,
      BearerTokenCheck tokens) {
    List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
    for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
      methods.add(new InterceptedMethod<>(method, observer, tokens).definition(maxMessageBytes));
    }
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(service.getServiceDescriptor().getName())
            .setSchemaDescriptor(service.getServiceDescriptor().getSchemaDescriptor());
    for (ServerMethodDefinition<?, ?> method : methods) {
      MethodDescriptor<?, ?> guarded = method.getMethodDescriptor();
      descriptor.addMethod(guarded);
    }
    ServerServiceDefinition.Builder around = ServerServiceDefinition.builder(descriptor.build());
    methods.forEach(around::addMethod);
    return around.build();
  }
}
