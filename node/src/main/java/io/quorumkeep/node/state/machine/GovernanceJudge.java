// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.governance.Clearance;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.GovernanceEvent;
import io.quorumkeep.node.domain.governance.GovernanceRules;
import io.quorumkeep.node.domain.governance.GovernanceRules.Situation;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import java.util.List;

/** Judges requests about policies of namespaces and about proposals. */
record GovernanceJudge(LiveState state, EntryWork work, Approvals approvals, Principal principal)
    implements GovernanceCommand.Cases<Judgement> {

  Judgement judge(GovernanceCommand command) {
    return command.match(this);
  }

  @Override
  public Judgement setNamespacePolicy(GovernanceCommand.SetNamespacePolicy command) {
    String scope = ResourcePattern.allKeysOf(command.namespace()).text();
    List<Detail> details = StateDetails.of(command.policy());
    if (!state.grants().allow(principal, Permission.SET_NAMESPACE_POLICY, scope)) {
      return notPermitted(Permission.SET_NAMESPACE_POLICY, scope, details);
    }
    Clearance clearance = approvals.clear(command, principal);
    return clearance instanceof Clearance.Refused refused
        ? Judgement.refused(refused.rejection(), details)
        : decide(
            command,
            new Situation(state.policy(command.namespace()), null, 0, 0),
            clearance,
            details);
  }

  @Override
  public Judgement createProposal(GovernanceCommand.CreateProposal command) {
    List<Detail> details = StateDetails.of("create", command.action());
    if (!may(Permission.CREATE_PROPOSAL, command.action(), true)) {
      return notPermitted(Permission.CREATE_PROPOSAL, command.action().scope(), details);
    }
    Situation situation =
        new Situation(
            state.policy(command.action().namespace()),
            state.proposal(command.id()),
            state.openProposals(work.now()),
            state.openProposals(work.now(), principal));
    return decide(command, situation, Clearance.Cleared.FREE, details);
  }

  @Override
  public Judgement approveProposal(GovernanceCommand.ApproveProposal command) {
    return existing("approve", command, command.id(), Permission.APPROVE_PROPOSAL, true);
  }

  /** Who is denied his part in approvals must not be able to end the proposals of others. */
  @Override
  public Judgement withdrawProposal(GovernanceCommand.WithdrawProposal command) {
    Proposal proposal = state.proposal(command.id());
    boolean own = proposal != null && proposal.proposer().equals(principal);
    Permission needed = own ? Permission.CREATE_PROPOSAL : Permission.APPROVE_PROPOSAL;
    return existing("withdraw", command, command.id(), needed, own);
  }

  private Judgement existing(
      String change,
      GovernanceCommand command,
      String id,
      Permission permission,
      boolean despiteDenies) {
    Proposal proposal = state.proposal(id);
    List<Detail> details = StateDetails.of(change, proposal);
    // If there is no such proposal, only who may see all of them learns that.
    String scope = proposal == null ? ResourcePattern.EVERYTHING.text() : proposal.action().scope();
    boolean permitted =
        proposal == null
            ? state.grants().allow(principal, permission, scope)
            : may(permission, proposal.action(), despiteDenies);
    return permitted
        ? decide(
            command,
            new Situation(NamespacePolicy.DEFAULT, proposal, 0, 0),
            Clearance.Cleared.FREE,
            details)
        : notPermitted(permission, scope, details);
  }

  private Judgement notPermitted(Permission permission, String scope, List<Detail> details) {
    return Judgement.notPermitted(
        state, state.grants().denial(principal, permission, scope), details);
  }

  /** Denies do not count for who proposes to take one back, or approves of that. */
  private boolean may(Permission permission, GuardedAction action, boolean despiteDenies) {
    return approvals.may(
        principal, permission, action.scope(), despiteDenies && action.endsDeny(state.grants()));
  }

  private Judgement decide(
      GovernanceCommand command, Situation situation, Clearance clearance, List<Detail> details) {
    GovernanceRules.Decision decision =
        GovernanceRules.decide(situation, command, work.now(), principal);
    if (decision instanceof GovernanceRules.Decision.Rejected rejected) {
      return Judgement.refused(rejected.rejection(), details);
    }
    GovernanceEvent event = ((GovernanceRules.Decision.Accepted) decision).event();
    return Judgement.accepted(
        clearance,
        details,
        sequence -> {
          work.governance().evolve(sequence, 0, event);
          return new Judgement.Left(
              1,
              event instanceof GovernanceEvent.OfProposal of
                  ? state.proposal(of.id())
                  : ((GovernanceEvent.NamespacePolicySet) event).after());
        });
  }
}
