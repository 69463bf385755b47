// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.admin;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.v1.DeleteNamespaceRequest;
import io.quorumkeep.v1.DeleteNamespaceResponse;
import io.quorumkeep.v1.GetNamespaceRequest;
import io.quorumkeep.v1.GetNamespaceResponse;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.SetNamespaceRequest;
import io.quorumkeep.v1.SetNamespaceResponse;

/** The part of {@link QuorumkeepAdmin} that declares namespaces. */
public sealed interface NamespaceAdmin permits QuorumkeepAdmin {
  <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request);

  default GetNamespaceResponse getNamespace(GetNamespaceRequest request) {
    return call(KeyServiceGrpc.getGetNamespaceMethod(), request);
  }

  default SetNamespaceResponse setNamespace(SetNamespaceRequest request) {
    return call(KeyServiceGrpc.getSetNamespaceMethod(), request);
  }

  default DeleteNamespaceResponse deleteNamespace(DeleteNamespaceRequest request) {
    return call(KeyServiceGrpc.getDeleteNamespaceMethod(), request);
  }
}
