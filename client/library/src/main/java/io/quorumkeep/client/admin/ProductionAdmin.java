// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.admin;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.v1.AcceptGapRequest;
import io.quorumkeep.v1.AcceptGapResponse;
import io.quorumkeep.v1.CheckClusterRequest;
import io.quorumkeep.v1.CheckClusterResponse;
import io.quorumkeep.v1.ClusterServiceGrpc;

/** The part of {@link QuorumkeepAdmin} for the production check. */
public sealed interface ProductionAdmin permits QuorumkeepAdmin {
  <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request);

  /** The settings that it checks are those of the node that responds. */
  default CheckClusterResponse checkCluster(CheckClusterRequest request) {
    return call(ClusterServiceGrpc.getCheckClusterMethod(), request);
  }

  default AcceptGapResponse acceptGap(AcceptGapRequest request) {
    return call(ClusterServiceGrpc.getAcceptGapMethod(), request);
  }
}
