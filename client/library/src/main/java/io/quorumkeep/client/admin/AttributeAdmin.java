// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.admin;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.v1.FindVersionsRequest;
import io.quorumkeep.v1.FindVersionsResponse;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.SetAttributesRequest;
import io.quorumkeep.v1.SetAttributesResponse;

/** The part of {@link QuorumkeepAdmin} for the attributes of versions. */
public sealed interface AttributeAdmin permits QuorumkeepAdmin {
  <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request);

  default SetAttributesResponse setAttributes(SetAttributesRequest request) {
    return call(KeyServiceGrpc.getSetAttributesMethod(), request);
  }

  default FindVersionsResponse findVersions(FindVersionsRequest request) {
    return call(KeyServiceGrpc.getFindVersionsMethod(), request);
  }
}
