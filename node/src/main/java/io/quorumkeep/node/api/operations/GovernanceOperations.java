// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.batch.Intent;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.state.query.Queries;
import io.quorumkeep.node.state.query.Queries.ProposalAnswer;
import io.quorumkeep.v1.ApproveProposalRequest;
import io.quorumkeep.v1.ApproveProposalResponse;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.CreateProposalResponse;
import io.quorumkeep.v1.GetNamespacePolicyRequest;
import io.quorumkeep.v1.GetNamespacePolicyResponse;
import io.quorumkeep.v1.GetProposalRequest;
import io.quorumkeep.v1.GetProposalResponse;
import io.quorumkeep.v1.ListProposalsRequest;
import io.quorumkeep.v1.ListProposalsResponse;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import io.quorumkeep.v1.SetNamespacePolicyResponse;
import io.quorumkeep.v1.WithdrawProposalRequest;
import io.quorumkeep.v1.WithdrawProposalResponse;
import java.util.function.Predicate;

/** The operations of {@code GovernanceService}. */
public final class GovernanceOperations {
  private GovernanceOperations() {}

  public static OperationGroup<Queries> group() {
    OperationGroup<Queries> to = new OperationGroup<>();
    to.change(
        SetNamespacePolicyRequest.getDefaultInstance(),
        SetNamespacePolicyResponse.getDefaultInstance(),
        request -> {
          if (!request.hasPolicy()) {
            throw ReplicatedFields.unset("policy");
          }
          return new Intent.Govern(
              new GovernanceCommand.SetNamespacePolicy(
                  ReplicatedFields.namespaceName(request.getName()),
                  GovernanceMessages.policy("policy", request.getPolicy()),
                  ReplicatedFields.optionalProposal(request.getProposal()),
                  ReplicatedFields.reason(request.getReason())));
        });
    to.change(
        CreateProposalRequest.getDefaultInstance(),
        CreateProposalResponse.getDefaultInstance(),
        request ->
            new Intent.Govern(
                new GovernanceCommand.CreateProposal(
                    ReplicatedFields.resourceId(
                        "proposal_id", request.getProposalId(), "a proposal"),
                    GovernanceMessages.action(request.getAction()),
                    ReplicatedFields.reason(request.getReason()),
                    GovernanceMessages.lifetime(request))));
    to.change(
        ApproveProposalRequest.getDefaultInstance(),
        ApproveProposalResponse.getDefaultInstance(),
        request ->
            new Intent.Govern(
                new GovernanceCommand.ApproveProposal(
                    ReplicatedFields.proposalName("name", request.getName()),
                    ReplicatedFields.reason(request.getReason()))));
    to.change(
        WithdrawProposalRequest.getDefaultInstance(),
        WithdrawProposalResponse.getDefaultInstance(),
        request ->
            new Intent.Govern(
                new GovernanceCommand.WithdrawProposal(
                    ReplicatedFields.proposalName("name", request.getName()),
                    ReplicatedFields.reason(request.getReason()))));
    to.question(
        GetNamespacePolicyRequest.getDefaultInstance(),
        GetNamespacePolicyResponse.getDefaultInstance(),
        request -> {
          String namespace = ReplicatedFields.namespaceName(request.getName());
          return (sight, queries) -> {
            NamespacePolicy policy = queries.namespacePolicy(namespace);
            return GetNamespacePolicyResponse.newBuilder()
                .setPolicy(
                    GovernanceMessages.policy(policy == null ? NamespacePolicy.DEFAULT : policy))
                .setSet(policy != null)
                .build();
          };
        });
    to.question(
        GetProposalRequest.getDefaultInstance(),
        GetProposalResponse.getDefaultInstance(),
        request -> {
          String id = ReplicatedFields.proposalName("name", request.getName());
          return (sight, queries) ->
              GetProposalResponse.newBuilder()
                  .setProposal(
                      GovernanceMessages.proposal(
                          RefusedException.valueOf(queries.proposal(id, sight))))
                  .build();
        });
    to.question(
        ListProposalsRequest.getDefaultInstance(),
        ListProposalsResponse.getDefaultInstance(),
        GovernanceOperations::list);
    return to;
  }

  private static OperationGroup.Reply<ListProposalsResponse, Queries> list(
      ListProposalsRequest request) {
    PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    String after = page.afterId();
    Proposal.Status wanted = GovernanceMessages.status(request.getStateValue());
    return (sight, queries) -> {
      Predicate<ProposalAnswer> isShown =
          answer -> sight.sees(answer.proposal()) && (wanted == null || answer.status() == wanted);
      Page<ProposalAnswer, io.quorumkeep.v1.Proposal> found =
          page.of(queries.proposals(isShown, after, page.size() + 1), GovernanceMessages::proposal);
      return ListProposalsResponse.newBuilder()
          .addAllProposals(found.messages())
          .setNextPageToken(found.next(last -> last.proposal().id()))
          .build();
    };
  }
}
