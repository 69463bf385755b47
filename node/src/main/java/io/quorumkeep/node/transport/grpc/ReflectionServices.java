// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.rpc.ErrorDetailsProto;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.grpc.reflection.v1.ServerReflectionProto;
import java.util.List;

/** gRPC reflection, with which tools such as grpcurl read the schema. */
final class ReflectionServices {
  private ReflectionServices() {}

  @SuppressWarnings("deprecation") // Many tools know only the alpha version.
  static List<ServerServiceDefinition> all() {
    ServerServiceDefinition current = ProtoReflectionServiceV1.newInstance().bindService();
    FileDescriptor schema = withErrorDetails(ServerReflectionProto.getDescriptor());
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(current.getServiceDescriptor().getName())
            .setSchemaDescriptor((ProtoFileDescriptorSupplier) () -> schema);
    current.getServiceDescriptor().getMethods().forEach(descriptor::addMethod);
    ServerServiceDefinition.Builder extended = ServerServiceDefinition.builder(descriptor.build());
    current.getMethods().forEach(extended::addMethod);
    return List.of(extended.build(), ProtoReflectionService.newInstance().bindService());
  }

  /**
   * Reflection knows only what the services import, and a tool needs these types to show an error's
   * reason.
   */
  private static FileDescriptor withErrorDetails(FileDescriptor service) {
    FileDescriptor details = ErrorDetailsProto.getDescriptor();
    FileDescriptorProto both =
        FileDescriptorProto.newBuilder()
            .setName("quorumkeep/reflection.proto")
            .addDependency(service.getName())
            .addDependency(details.getName())
            .build();
    try {
      return FileDescriptor.buildFrom(both, new FileDescriptor[] {service, details});
    } catch (DescriptorValidationException e) {
      throw new IllegalStateException("cannot describe the details of errors", e);
    }
  }
}
