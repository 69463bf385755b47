// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Account;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.governance.ApprovalStatus;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.GovernanceEvent;
import io.quorumkeep.node.domain.governance.GovernanceRules;
import io.quorumkeep.node.domain.governance.GovernanceRules.Situation;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import java.util.List;

/** Evaluates requests about namespace policies and about proposals. */
record GovernanceHandler(
    WorkingState state,
    EntryWriteSet work,
    ApprovalChecker approvals,
    Principal principal,
    Account account)
    implements GovernanceCommand.Cases<Verdict> {

  Verdict evaluate(GovernanceCommand command) {
    return command.match(this);
  }

  @Override
  public Verdict setNamespacePolicy(GovernanceCommand.SetNamespacePolicy command) {
    String scope = ResourcePattern.allKeysOf(command.namespace()).text();
    List<Detail> details = AuditDetails.of(command.policy());
    if (!grants().allow(principal, Permission.SET_NAMESPACE_POLICY, scope)) {
      return notPermitted(Permission.SET_NAMESPACE_POLICY, scope, details);
    }
    ApprovalStatus approvalStatus = approvals.clear(command, principal);
    return approvalStatus instanceof ApprovalStatus.Refused refused
        ? Verdict.refused(refused.rejection(), details)
        : decide(
            command,
            new Situation(state.policy(command.namespace()), null, 0, 0),
            approvalStatus,
            details);
  }

  @Override
  public Verdict createProposal(GovernanceCommand.CreateProposal command) {
    List<Detail> details = AuditDetails.of("create", command.action());
    if (!may(Permission.CREATE_PROPOSAL, command.action(), true)) {
      return notPermitted(Permission.CREATE_PROPOSAL, command.action().scope(), details);
    }
    Situation situation =
        new Situation(
            state.policy(command.action().namespace()),
            state.proposal(command.id()),
            state.openProposals(work.now()),
            state.openProposals(work.now(), principal));
    return decide(command, situation, ApprovalStatus.Cleared.FREE, details);
  }

  @Override
  public Verdict approveProposal(GovernanceCommand.ApproveProposal command) {
    return existing("approve", command, command.id(), Permission.APPROVE_PROPOSAL, true);
  }

  /**
   * A principal that is denied its part in approvals must not be able to end the proposals of
   * others.
   */
  @Override
  public Verdict withdrawProposal(GovernanceCommand.WithdrawProposal command) {
    Proposal proposal = state.proposal(command.id());
    boolean own = proposal != null && proposal.proposer().equals(principal);
    Permission needed = own ? Permission.CREATE_PROPOSAL : Permission.APPROVE_PROPOSAL;
    return existing("withdraw", command, command.id(), needed, own);
  }

  private Verdict existing(
      String change,
      GovernanceCommand command,
      String id,
      Permission permission,
      boolean despiteDenies) {
    Proposal proposal = state.proposal(id);
    List<Detail> details = AuditDetails.of(change, proposal);
    // If there is no such proposal, only who may see all of them learns that.
    String scope = proposal == null ? ResourcePattern.EVERYTHING.text() : proposal.action().scope();
    boolean permitted =
        proposal == null
            ? grants().allow(principal, permission, scope)
            : may(permission, proposal.action(), despiteDenies);
    return permitted
        ? decide(
            command,
            new Situation(NamespacePolicy.DEFAULT, proposal, 0, 0),
            ApprovalStatus.Cleared.FREE,
            details)
        : notPermitted(permission, scope, details);
  }

  private GrantSet grants() {
    return state.grants().forAccount(account);
  }

  private Verdict notPermitted(Permission permission, String scope, List<Detail> details) {
    return Verdict.notPermitted(state, grants().denial(principal, permission, scope), details);
  }

  /** Denies do not count for who proposes to take one back, or approves of that. */
  private boolean may(Permission permission, GuardedAction action, boolean despiteDenies) {
    return approvals.may(
            principal,
            account,
            permission,
            action.scope(),
            despiteDenies && action.endsDeny(grants()))
        || (permission == Permission.CREATE_PROPOSAL && mayProposeOffsite(action));
  }

  /**
   * Whoever may change the off-site policy may propose that. The role operator cannot have
   * create-proposal, because its grants could then have no conditions.
   */
  private boolean mayProposeOffsite(GuardedAction action) {
    Permission own =
        switch (action.operation()) {
          case SET_OFFSITE_POLICY -> Permission.SET_OFFSITE_POLICY;
          case WAIVE_OFFSITE_POLICY -> Permission.WAIVE_OFFSITE_POLICY;
          case FORGET_BACKUP_ARCHIVE -> Permission.FORGET_BACKUP_ARCHIVE;
          default -> null;
        };
    return own != null
        && Feature.OFFSITE_PROPOSALS.isEnabledAt(state.featureLevel())
        && grants().allow(principal, own, action.scope())
        && grants().denial(principal, Permission.CREATE_PROPOSAL, action.scope()).deny().isEmpty();
  }

  private Verdict decide(
      GovernanceCommand command,
      Situation situation,
      ApprovalStatus approvalStatus,
      List<Detail> details) {
    GovernanceRules.Decision decision =
        GovernanceRules.decide(situation, command, work.now(), principal, account);
    if (decision instanceof GovernanceRules.Decision.Rejected rejected) {
      return Verdict.refused(rejected.rejection(), details);
    }
    GovernanceEvent event = ((GovernanceRules.Decision.Accepted) decision).event();
    return Verdict.accepted(
        approvalStatus,
        details,
        sequence -> {
          work.governance().evolve(sequence, 0, event);
          return new Verdict.Left(
              1,
              event instanceof GovernanceEvent.OfProposal of
                  ? state.proposal(of.id())
                  : ((GovernanceEvent.NamespacePolicySet) event).after());
        });
  }
}
