// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.keys.unseal.SealCoordinator;
import io.quorumkeep.node.keys.unseal.UnsealShareCollector;
import io.quorumkeep.v1.GetSealStatusRequest;
import io.quorumkeep.v1.GetSealStatusResponse;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.LiftSealResponse;
import io.quorumkeep.v1.RotateRootKeysRequest;
import io.quorumkeep.v1.RotateRootKeysResponse;
import io.quorumkeep.v1.SealRequest;
import io.quorumkeep.v1.SealResponse;
import io.quorumkeep.v1.UnsealRequest;
import io.quorumkeep.v1.UnsealResponse;
import java.util.concurrent.CompletableFuture;

/** The operations of {@code ClusterService} that seal and unseal, and rotate root keys. */
public final class SealOperations {
  private SealOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(UnsealShareCollector shares, SealCoordinator seals) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.add(
        SealRequest.getDefaultInstance(),
        SealResponse.getDefaultInstance(),
        new SealClusterOperation());
    to.add(
        LiftSealRequest.getDefaultInstance(),
        LiftSealResponse.getDefaultInstance(),
        new LiftSealOperation());
    to.longQuestion(
        RotateRootKeysRequest.getDefaultInstance(),
        RotateRootKeysResponse.getDefaultInstance(),
        request -> {
          var unused = RequestFieldParser.reason(request.getReason());
          return (visibility, deps) -> rotateRootKeys(deps);
        });
    to.add(
        UnsealRequest.getDefaultInstance(),
        UnsealResponse.getDefaultInstance(),
        new UnsealOperation());
    to.add(
        GetSealStatusRequest.getDefaultInstance(),
        GetSealStatusResponse.getDefaultInstance(),
        new GetSealStatusOperation());
    return to;
  }

  private static CompletableFuture<RotateRootKeysResponse> rotateRootKeys(Dependencies deps) {
    return deps.seals()
        .rotateRootKeys()
        .thenApply(report ->
            RotateRootKeysResponse.newBuilder()
                .addAllRotatedNodes(report.done())
                .addAllUnconfirmedNodes(report.unconfirmed())
                .build());
  }
}
