// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.admin;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.v1.AcceptGapRequest;
import io.quorumkeep.v1.AcceptGapResponse;
import io.quorumkeep.v1.CheckClusterRequest;
import io.quorumkeep.v1.CheckClusterResponse;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.ListTrustRequest;
import io.quorumkeep.v1.ListTrustResponse;
import io.quorumkeep.v1.RetireTrustedKeyRequest;
import io.quorumkeep.v1.RetireTrustedKeyResponse;
import io.quorumkeep.v1.RevokeCertificateRequest;
import io.quorumkeep.v1.RevokeCertificateResponse;
import io.quorumkeep.v1.TrustServiceGrpc;

/** The part of {@link QuorumkeepAdmin} for the production check, and for what is trusted. */
public sealed interface ProductionAdmin permits QuorumkeepAdmin {
  <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request);

  /** The settings that it checks are those of the node that responds. */
  default CheckClusterResponse checkCluster(CheckClusterRequest request) {
    return call(ClusterServiceGrpc.getCheckClusterMethod(), request);
  }

  default AcceptGapResponse acceptGap(AcceptGapRequest request) {
    return call(ClusterServiceGrpc.getAcceptGapMethod(), request);
  }

  default ListTrustResponse listTrust(ListTrustRequest request) {
    return call(TrustServiceGrpc.getListTrustMethod(), request);
  }

  default RevokeCertificateResponse revokeCertificate(RevokeCertificateRequest request) {
    return call(TrustServiceGrpc.getRevokeCertificateMethod(), request);
  }

  default RetireTrustedKeyResponse retireTrustedKey(RetireTrustedKeyRequest request) {
    return call(TrustServiceGrpc.getRetireTrustedKeyMethod(), request);
  }
}
