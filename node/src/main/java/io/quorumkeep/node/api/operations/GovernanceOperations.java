// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.node.state.query.StateQueries.ProposalAnswer;
import io.quorumkeep.v1.ApproveProposalRequest;
import io.quorumkeep.v1.ApproveProposalResponse;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.CreateProposalResponse;
import io.quorumkeep.v1.GetNamespacePolicyRequest;
import io.quorumkeep.v1.GetNamespacePolicyResponse;
import io.quorumkeep.v1.GetProposalRequest;
import io.quorumkeep.v1.GetProposalResponse;
import io.quorumkeep.v1.ListNamespacePoliciesRequest;
import io.quorumkeep.v1.ListNamespacePoliciesResponse;
import io.quorumkeep.v1.ListProposalsRequest;
import io.quorumkeep.v1.ListProposalsResponse;
import io.quorumkeep.v1.NamedNamespacePolicy;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import io.quorumkeep.v1.SetNamespacePolicyResponse;
import io.quorumkeep.v1.WithdrawProposalRequest;
import io.quorumkeep.v1.WithdrawProposalResponse;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The operations of {@code GovernanceService}. */
public final class GovernanceOperations {
  private GovernanceOperations() {}

  public static OperationGroup<StateQueries> group() {
    OperationGroup<StateQueries> to = new OperationGroup<>();
    to.change(
        SetNamespacePolicyRequest.getDefaultInstance(),
        SetNamespacePolicyResponse.getDefaultInstance(),
        request -> {
          if (!request.hasPolicy()) {
            throw RequestFieldParser.unset("policy");
          }
          return new ParsedRequest.Govern(
              new GovernanceCommand.SetNamespacePolicy(
                  RequestFieldParser.namespaceName(request.getName()),
                  GovernanceMessages.policy("policy", request.getPolicy()),
                  RequestFieldParser.optionalProposal(request.getProposal()),
                  RequestFieldParser.reason(request.getReason())));
        });
    to.change(
        CreateProposalRequest.getDefaultInstance(),
        CreateProposalResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.Govern(
                new GovernanceCommand.CreateProposal(
                    RequestFieldParser.resourceId(
                        "proposal_id", request.getProposalId(), "a proposal"),
                    GovernanceMessages.action(request.getAction()),
                    RequestFieldParser.reason(request.getReason()),
                    GovernanceMessages.lifetime(request))));
    to.change(
        ApproveProposalRequest.getDefaultInstance(),
        ApproveProposalResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.Govern(
                new GovernanceCommand.ApproveProposal(
                    RequestFieldParser.proposalName("name", request.getName()),
                    RequestFieldParser.reason(request.getReason()))));
    to.change(
        WithdrawProposalRequest.getDefaultInstance(),
        WithdrawProposalResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.Govern(
                new GovernanceCommand.WithdrawProposal(
                    RequestFieldParser.proposalName("name", request.getName()),
                    RequestFieldParser.reason(request.getReason()))));
    to.question(
        GetNamespacePolicyRequest.getDefaultInstance(),
        GetNamespacePolicyResponse.getDefaultInstance(),
        request -> {
          String namespace = RequestFieldParser.namespaceName(request.getName());
          return (visibility, queries) -> {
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
          String id = RequestFieldParser.proposalName("name", request.getName());
          return (visibility, queries) ->
              GetProposalResponse.newBuilder()
                  .setProposal(
                      GovernanceMessages.proposal(
                          RequestRejectedException.valueOf(queries.proposal(id, visibility))))
                  .build();
        });
    to.question(
        ListProposalsRequest.getDefaultInstance(),
        ListProposalsResponse.getDefaultInstance(),
        GovernanceOperations::list);
    to.question(
        ListNamespacePoliciesRequest.getDefaultInstance(),
        ListNamespacePoliciesResponse.getDefaultInstance(),
        GovernanceOperations::listPolicies);
    return to;
  }

  private static OperationGroup.Reply<ListNamespacePoliciesResponse, StateQueries> listPolicies(
      ListNamespacePoliciesRequest request) {
    PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    String after = page.afterName();
    return (visibility, queries) -> {
      var found =
          page.of(
              List.copyOf(queries.namespacePolicies(visibility, after, page.size() + 1).entrySet()),
              each ->
                  NamedNamespacePolicy.newBuilder()
                      .setName("namespaces/" + each.getKey())
                      .setPolicy(GovernanceMessages.policy(each.getValue()))
                      .build());
      return ListNamespacePoliciesResponse.newBuilder()
          .addAllPolicies(found.messages())
          .setNextPageToken(found.next(Map.Entry::getKey))
          .build();
    };
  }

  private static OperationGroup.Reply<ListProposalsResponse, StateQueries> list(
      ListProposalsRequest request) {
    PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    String after = page.afterId();
    Proposal.Status wanted = GovernanceMessages.status(request.getStateValue());
    return (visibility, queries) -> {
      Predicate<ProposalAnswer> isShown =
          answer ->
              visibility.sees(answer.proposal()) && (wanted == null || answer.status() == wanted);
      Page<ProposalAnswer, io.quorumkeep.v1.Proposal> found =
          page.of(queries.proposals(isShown, after, page.size() + 1), GovernanceMessages::proposal);
      return ListProposalsResponse.newBuilder()
          .addAllProposals(found.messages())
          .setNextPageToken(found.next(last -> last.proposal().id()))
          .build();
    };
  }
}
