// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.Intent;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.state.query.ClusterSummary;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.v1.AcceptLossRequest;
import io.quorumkeep.v1.AcceptLossResponse;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.GetSealStatusRequest;
import io.quorumkeep.v1.GetSealStatusResponse;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.LiftSealResponse;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.Member;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import io.quorumkeep.v1.RaiseFeatureLevelResponse;
import io.quorumkeep.v1.RotateRootKeysRequest;
import io.quorumkeep.v1.RotateRootKeysResponse;
import io.quorumkeep.v1.SealRequest;
import io.quorumkeep.v1.SealResponse;
import io.quorumkeep.v1.UnsealRequest;
import io.quorumkeep.v1.UnsealResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The operations of {@code ClusterService} and {@code AuditService}. */
final class ClusterOperations {
  private ClusterOperations() {}

  static void declare(Operations to) {
    to.add(
        RaiseFeatureLevelRequest.getDefaultInstance(),
        RaiseFeatureLevelResponse.getDefaultInstance(),
        new RaiseFeatureLevel());
    to.add(
        AcceptLossRequest.getDefaultInstance(),
        AcceptLossResponse.getDefaultInstance(),
        new RestoreOperations());
    to.add(SealRequest.getDefaultInstance(), SealResponse.getDefaultInstance(), new SealCluster());
    to.add(
        LiftSealRequest.getDefaultInstance(),
        LiftSealResponse.getDefaultInstance(),
        new LiftSeal());
    to.longQuestion(
        RotateRootKeysRequest.getDefaultInstance(),
        RotateRootKeysResponse.getDefaultInstance(),
        request -> {
          var unused = ReplicatedFields.reason(request.getReason());
          return (sight, workshop) -> rotateRootKeys(workshop);
        });
    to.add(UnsealRequest.getDefaultInstance(), UnsealResponse.getDefaultInstance(), new Unseal());
    to.add(
        GetSealStatusRequest.getDefaultInstance(),
        GetSealStatusResponse.getDefaultInstance(),
        new GetSealStatus());
    to.add(
        GetNodeStatusRequest.getDefaultInstance(),
        GetNodeStatusResponse.getDefaultInstance(),
        new GetNodeStatus());
    to.question(
        GetClusterStatusRequest.getDefaultInstance(),
        GetClusterStatusResponse.getDefaultInstance(),
        request -> (sight, workshop) -> status(request.getStateDigest(), workshop));
    to.add(
        ListAuditRecordsRequest.getDefaultInstance(),
        ListAuditRecordsResponse.getDefaultInstance(),
        new ListAuditRecords());
  }

  private static CompletableFuture<RotateRootKeysResponse> rotateRootKeys(Workshop workshop) {
    return workshop
        .seals()
        .rotateRootKeys()
        .thenApply(
            report ->
                RotateRootKeysResponse.newBuilder()
                    .addAllRotatedNodes(report.done())
                    .addAllUnconfirmedNodes(report.unconfirmed())
                    .build());
  }

  private static GetClusterStatusResponse status(boolean withDigest, Workshop workshop) {
    ClusterSummary cluster = workshop.queries().cluster();
    ClusterView.Status status = workshop.cluster().status();
    GetClusterStatusResponse.Builder response =
        GetClusterStatusResponse.newBuilder()
            .setClusterId(cluster.clusterId())
            .setNode(status.node())
            .setLeader(status.leader())
            .setTerm(status.term())
            .setCommitIndex(status.commitIndex())
            .setAppliedIndex(status.appliedIndex())
            .setAuditSequence(cluster.auditHead().sequence())
            .setAuditChainHead(UnsafeByteOperations.unsafeWrap(cluster.auditHead().digest()))
            .setPublishedSequence(cluster.publishedSequence())
            .setFeatureLevel(cluster.features().level())
            .addAllRestores(RestoreOperations.messages(cluster.ancestors()))
            .setWaiting(workshop.members().waiting());
    Map<String, io.quorumkeep.node.domain.member.Member> known =
        new TreeMap<>(cluster.membership().members());
    for (ClusterView.Member member : status.members()) {
      response.addMembers(
          Member.newBuilder()
              .setNode(member.node())
              .setClientAddress(member.clientAddress())
              .setPeerAddress(member.peerAddress())
              .setVoter(member.voter())
              .setSupportedFeatureLevel(
                  cluster.features().supported().getOrDefault(member.node(), 0))
              .setState(MemberOperations.state(known.remove(member.node()))));
    }
    known.forEach(
        (name, member) ->
            response.addMembers(
                Member.newBuilder()
                    .setNode(name)
                    .setClientAddress(member.contact().clientAddress())
                    .setPeerAddress(member.contact().peerAddress())
                    .setState(MemberOperations.state(member))));
    if (withDigest) {
      ClusterView.Digest digest = workshop.cluster().digest();
      response
          .setStateDigest(UnsafeByteOperations.unsafeWrap(digest.sha256()))
          .setDigestIndex(digest.appliedIndex());
    }
    return response.build();
  }

  static AuditDetail detail(AuditRecord.Detail detail) {
    return AuditDetail.newBuilder().setName(detail.name()).setValue(detail.value()).build();
  }

  static Decision decision(AuditDecision decision) {
    return switch (decision) {
      case ALLOWED -> Decision.DECISION_ALLOWED;
      case DENIED -> Decision.DECISION_DENIED;
      case REJECTED -> Decision.DECISION_REJECTED;
    };
  }

  /** Settles who must support the level: all members that are configured. */
  private static final class RaiseFeatureLevel
      implements Operation<RaiseFeatureLevelRequest, RaiseFeatureLevelResponse> {
    @Override
    public Settled settle(
        RaiseFeatureLevelRequest request, Workshop workshop, @Nullable Reason refused) {
      return Settled.ofMembers(workshop.cluster().memberNames());
    }

    @Override
    public Intent.Change read(RaiseFeatureLevelRequest request, Settled settled) {
      var unused = ReplicatedFields.reason(request.getReason());
      if (request.getLevel() < 0) {
        throw RefusedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT, "level", "feature levels are numbered from 1");
      }
      return new Intent.RaiseFeatureLevel(request.getLevel(), settled.members());
    }

    @Override
    public CompletableFuture<RaiseFeatureLevelResponse> answer(
        RaiseFeatureLevelRequest request, Outcome outcome, Workshop workshop) {
      return workshop
          .queries()
          .read(
              () ->
                  RaiseFeatureLevelResponse.newBuilder()
                      .setLevel(workshop.queries().cluster().features().level())
                      .build());
    }
  }
}
