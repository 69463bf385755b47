// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.governance.SecurityStrength;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.Approval;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.RequiredApprovals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Namespace policies and proposals as protobuf messages. */
public final class GovernanceMessages {
  private GovernanceMessages() {}

  public static io.quorumkeep.v1.NamespacePolicy policy(NamespacePolicy policy) {
    var out =
        io.quorumkeep.v1.NamespacePolicy.newBuilder()
            .setMinimumStrengthBits(policy.minimumStrengthBits())
            .setProposalLifetime(TimeMessages.of(policy.proposalLifetime()));
    Duration maxLease = policy.maxLease();
    if (maxLease != null) {
      out.setMaxLease(TimeMessages.of(maxLease));
    }
    if (policy.maxKeys() != 0) {
      out.setMaxKeys(policy.maxKeys());
    }
    if (!policy.managedBy().isEmpty()) {
      out.setManagedBy(policy.managedBy());
    }
    policy.algorithms().forEach(algorithm -> out.addAlgorithmsValue(algorithm.number()));
    for (GuardedOperation operation : GuardedOperation.values()) {
      if (operation.isInNamespace()) {
        out.addRequiredApprovals(
            RequiredApprovals.newBuilder()
                .setOperationValue(operation.number())
                .setCount(policy.approvalsFor(operation)));
      }
    }
    return out.build();
  }

  /**
   * The policy in a request.
   *
   * @param field where it stands
   * @throws RequestRejectedException if a field is not as it must be
   */
  public static NamespacePolicy policy(String field, io.quorumkeep.v1.NamespacePolicy policy) {
    List<KeyAlgorithm> algorithms = new ArrayList<>();
    for (int number : policy.getAlgorithmsValueList()) {
      algorithms.add(KeyMessages.algorithm(field + ".algorithms", number));
    }
    int strength = policy.getMinimumStrengthBits();
    Duration lifetime =
        policy.hasProposalLifetime()
            ? RequestFieldParser.duration(
                field + ".proposal_lifetime", policy.getProposalLifetime())
            : NamespacePolicy.DEFAULT_LIFETIME;
    Duration maxLease =
        policy.hasMaxLease()
            ? RequestFieldParser.lease(field + ".max_lease", policy.getMaxLease())
            : null;
    try {
      return new NamespacePolicy(
          algorithms,
          strength == 0 ? SecurityStrength.DEFAULT_BITS : strength,
          approvals(field + ".required_approvals", policy.getRequiredApprovalsList()),
          lifetime,
          maxLease,
          policy.getMaxKeys(),
          RequestFieldParser.managedBy(policy.getManagedBy()));
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, field, e);
    }
  }

  private static SortedMap<GuardedOperation, Integer> approvals(
      String field, List<RequiredApprovals> required) {
    SortedMap<GuardedOperation, Integer> approvals = new TreeMap<>();
    for (RequiredApprovals one : required) {
      GuardedOperation operation = operation(field, one.getOperationValue());
      if (approvals.put(operation, one.getCount()) != null) {
        throw RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT, field, operation + " is listed twice");
      }
    }
    // What says no more than the default is the same policy without it.
    approvals.values().removeIf(count -> count == NamespacePolicy.DEFAULT_APPROVALS);
    return approvals;
  }

  private static GuardedOperation operation(String field, int number) {
    if (number == io.quorumkeep.v1.GuardedOperation.GUARDED_OPERATION_UNSPECIFIED_VALUE) {
      throw RequestFieldParser.unset(field);
    }
    GuardedOperation operation = GuardedOperation.ofNumber(number);
    if (operation == null) {
      throw RequestFieldParser.unknownEnum(field, number);
    }
    return operation;
  }

  /**
   * What a request proposes.
   *
   * @throws RequestRejectedException if a field is not as it must be
   */
  static GuardedAction action(io.quorumkeep.v1.GuardedAction action) {
    GuardedOperation operation = operation("action.operation", action.getOperationValue());
    boolean needsPolicy = operation == GuardedOperation.SET_NAMESPACE_POLICY;
    if (action.hasPolicy() != needsPolicy) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "action.policy",
          "a policy is required for SET_NAMESPACE_POLICY, and not allowed otherwise");
    }
    NamespacePolicy policy = needsPolicy ? policy("action.policy", action.getPolicy()) : null;
    try {
      return GuardedAction.parse(operation, action.getResource(), policy, action.getDigest());
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_NAME, "action", e);
    }
  }

  private static io.quorumkeep.v1.GuardedAction action(GuardedAction action) {
    var out =
        io.quorumkeep.v1.GuardedAction.newBuilder()
            .setOperationValue(action.operation().number())
            .setResource(action.target())
            .setDigest(action.digest());
    NamespacePolicy policy = action.policy();
    if (policy != null) {
      out.setPolicy(policy(policy));
    }
    return out.build();
  }

  /** A proposal as it was right after it was changed, whenever that is asked. */
  static io.quorumkeep.v1.Proposal changed(Proposal proposal) {
    return proposal(new StateQueries.ProposalAnswer(proposal, proposal.changedAt(), 0));
  }

  static io.quorumkeep.v1.Proposal proposal(StateQueries.ProposalAnswer answer) {
    Proposal proposal = answer.proposal();
    var out =
        io.quorumkeep.v1.Proposal.newBuilder()
            .setName("proposals/" + proposal.id())
            .setAction(action(proposal.action()))
            .setReason(proposal.reason())
            .setProposer(proposal.proposer().uri())
            .setCreateTime(TimeMessages.of(proposal.createdAt()))
            .setExpireTime(TimeMessages.of(proposal.expiresAt()))
            .setRequiredApprovals(Math.max(proposal.required(), answer.needed()))
            .setState(state(answer.status()));
    proposal
        .approvals()
        .forEach(approval ->
            out.addApprovals(
                Approval.newBuilder()
                    .setPrincipal(approval.principal().uri())
                    .setTime(TimeMessages.of(approval.at()))));
    Proposal.Closing closing = proposal.closing();
    if (closing != null) {
      out.setCloseTime(TimeMessages.of(closing.at())).setCloser(closing.principal().uri());
    }
    return out.build();
  }

  private static ProposalState state(Proposal.Status status) {
    return switch (status) {
      case PENDING -> ProposalState.PROPOSAL_STATE_PENDING;
      case APPROVED -> ProposalState.PROPOSAL_STATE_APPROVED;
      case EXPIRED -> ProposalState.PROPOSAL_STATE_EXPIRED;
      case WITHDRAWN -> ProposalState.PROPOSAL_STATE_WITHDRAWN;
      case CONSUMED -> ProposalState.PROPOSAL_STATE_CONSUMED;
    };
  }

  /** The state that a list is narrowed to, or null for all. */
  static Proposal.@Nullable Status status(int number) {
    for (Proposal.Status status : Proposal.Status.values()) {
      if (state(status).getNumber() == number) {
        return status;
      }
    }
    if (number == ProposalState.PROPOSAL_STATE_UNSPECIFIED_VALUE) {
      return null;
    }
    throw RequestFieldParser.unknownEnum("state", number);
  }

  /** How long a proposal is to live, or null for as long as it may. */
  static @Nullable Duration lifetime(io.quorumkeep.v1.CreateProposalRequest request) {
    if (!request.hasLifetime()) {
      return null;
    }
    Duration lifetime = RequestFieldParser.duration("lifetime", request.getLifetime());
    if (lifetime.compareTo(NamespacePolicy.MIN_LIFETIME) < 0
        || lifetime.compareTo(NamespacePolicy.MAX_LIFETIME) > 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "lifetime",
          "a proposal's lifetime must be 5 minutes to 30 days");
    }
    return lifetime;
  }
}
