// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.cluster.membership.MembershipAdmin;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.member.SitePlacement;
import io.quorumkeep.node.domain.production.NodeSetup;
import io.quorumkeep.node.state.query.ClusterSummary;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.node.state.query.HealthSnapshot;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.AcceptLossRequest;
import io.quorumkeep.v1.AcceptLossResponse;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.Member;
import io.quorumkeep.v1.NodeHealth;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import io.quorumkeep.v1.RaiseFeatureLevelResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The operations of {@code ClusterService} for status, upgrades and restores. */
public final class ClusterOperations {
  private ClusterOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(StateQueries queries, ClusterView cluster, MembershipAdmin members) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.add(
        RaiseFeatureLevelRequest.getDefaultInstance(),
        RaiseFeatureLevelResponse.getDefaultInstance(),
        new RaiseFeatureLevel());
    to.add(
        AcceptLossRequest.getDefaultInstance(),
        AcceptLossResponse.getDefaultInstance(),
        new RestoreOperations());
    to.add(
        GetNodeStatusRequest.getDefaultInstance(),
        GetNodeStatusResponse.getDefaultInstance(),
        new GetNodeStatusOperation());
    to.question(
        GetClusterStatusRequest.getDefaultInstance(),
        GetClusterStatusResponse.getDefaultInstance(),
        request -> (visibility, deps) -> withOffsite(status(request.getStateDigest(), deps), deps));
    return to;
  }

  private static GetClusterStatusResponse withOffsite(
      GetClusterStatusResponse status, Dependencies deps) {
    return !Feature.OFFSITE_POLICY.isEnabledAt(status.getFeatureLevel())
        ? status
        : status.toBuilder()
            .setOffsite(
                OffsiteMessages.status(
                    deps.queries().offsite(),
                    deps.queries().erasure().epoch(),
                    status.getAuditSequence()))
            .build();
  }

  private static GetClusterStatusResponse status(boolean withDigest, Dependencies deps) {
    ClusterSummary cluster = deps.queries().cluster();
    ClusterView.Status status = deps.cluster().status();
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
            .addAllSiteWarnings(new SitePlacement(cluster.membership(), status.voters()).warnings())
            .setWaiting(deps.members().waiting());
    Map<String, io.quorumkeep.node.domain.member.Member> known =
        new TreeMap<>(cluster.membership().members());
    for (ClusterView.Member member : status.members()) {
      response.addMembers(
          Member.newBuilder()
              .setNode(member.node())
              .setClientAddress(member.clientAddress())
              .setPeerAddress(member.peerAddress())
              .setVoter(member.voter())
              .setSite(cluster.membership().contact(member.node()).site())
              .setSupportedFeatureLevel(
                  cluster.features().supported().getOrDefault(member.node(), 0))
              .setState(MemberOperations.state(known.remove(member.node()))));
    }
    known.forEach((name, member) ->
        response.addMembers(
            Member.newBuilder()
                .setNode(name)
                .setSite(member.contact().site())
                .setClientAddress(member.contact().clientAddress())
                .setPeerAddress(member.contact().peerAddress())
                .setState(MemberOperations.state(member))));
    HealthSnapshot health = deps.cluster().news().health().get();
    if (health != null) {
      response.setNodeHealth(message(health));
    }
    NodeSetup setup = deps.cluster().news().setup().get();
    if (setup != null) {
      response
          .setClusterName(setup.clusterName())
          .getNodeHealthBuilder()
          .addAllRootKeyProviders(setup.rootKeyProviders());
    }
    if (withDigest) {
      ClusterView.Digest digest = deps.cluster().digest();
      response
          .setStateDigest(UnsafeByteOperations.unsafeWrap(digest.sha256()))
          .setDigestIndex(digest.appliedIndex());
    }
    return response.build();
  }

  private static NodeHealth message(HealthSnapshot health) {
    NodeHealth.Builder message =
        NodeHealth.newBuilder()
            .setWitnesses(health.witnesses())
            .addAllWitnessProblems(health.witnessProblems())
            .addAllWarnings(health.warnings().values());
    health
        .certificates()
        .forEach((use, expiry) ->
            message.addCertificatesBuilder().setUse(use).setExpireTime(TimeMessages.of(expiry)));
    return message.build();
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
      implements Operation<RaiseFeatureLevelRequest, RaiseFeatureLevelResponse, Dependencies> {
    @Override
    public Settled settle(
        RaiseFeatureLevelRequest request, Dependencies deps, @Nullable RejectionReason refused) {
      return Settled.ofMembers(deps.cluster().memberNames());
    }

    @Override
    public ParsedRequest.Change read(RaiseFeatureLevelRequest request, Settled settled) {
      var unused = RequestFieldParser.reason(request.getReason());
      if (request.getLevel() < 0) {
        throw RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT, "level", "feature levels are numbered from 1");
      }
      return new ParsedRequest.RaiseFeatureLevel(request.getLevel(), settled.members());
    }

    @Override
    public CompletableFuture<RaiseFeatureLevelResponse> answer(
        RaiseFeatureLevelRequest request, CommandOutcome outcome, Dependencies deps) {
      return deps.queries()
          .read(() ->
              RaiseFeatureLevelResponse.newBuilder()
                  .setLevel(deps.queries().cluster().features().level())
                  .build());
    }
  }
}
