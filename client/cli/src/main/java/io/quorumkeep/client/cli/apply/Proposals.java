// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.manifest.ResourceKind;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.CreateRoleRequest;
import io.quorumkeep.v1.GetCallerRequest;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.ListProposalsRequest;
import io.quorumkeep.v1.ListProposalsResponse;
import io.quorumkeep.v1.Proposal;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Finds the caller's open proposal for a change, and creates one only if there is none. */
public final class Proposals {
  private static final int MAX_REASON_LENGTH = 256;

  private final QuorumkeepAdmin admin;
  private final Map<String, Proposal> openByPrefix = new HashMap<>();

  public Proposals(QuorumkeepAdmin admin) {
    this.admin = admin;
    String caller = admin.getCaller(GetCallerRequest.getDefaultInstance()).getPrincipal();
    // In this order, a proposal that is approved between the two calls is not missed.
    for (ProposalState state :
        List.of(ProposalState.PROPOSAL_STATE_PENDING, ProposalState.PROPOSAL_STATE_APPROVED)) {
      var request = ListProposalsRequest.newBuilder().setState(state).setPageSize(1_000);
      Pages.of(
              token -> admin.listProposals(request.setPageToken(token).build()),
              ListProposalsResponse::getNextPageToken)
          .flatMap(page -> page.getProposalsList().stream())
          .filter(proposal -> proposal.getProposer().equals(caller))
          .forEach(proposal ->
              openByPrefix.put(
                  ResourceRef.lastSegment(proposal.getName()).replaceFirst("[^-]*$", ""),
                  proposal));
    }
  }

  Proposal findOrCreate(ResourceChange change, String reason) {
    ResourceKind kind = change.ref().kind();
    String content =
        change.ref() + " " + kind.values(change.before()) + kind.values(change.after());
    return findOrCreateNamed(
        prefix("apply", content.getBytes(StandardCharsets.UTF_8)),
        action(change),
        reason.isEmpty() ? summary(change) : reason);
  }

  /** For an action that describes the whole change. The proposal's name starts with the command. */
  public Proposal findOrCreate(String command, GuardedAction action, String reason) {
    return findOrCreateNamed(prefix(command, action.toByteArray()), action, reason);
  }

  private Proposal findOrCreateNamed(String namePrefix, GuardedAction action, String reason) {
    return openByPrefix.computeIfAbsent(
        namePrefix,
        prefix ->
            admin
                .createProposal(
                    CreateProposalRequest.newBuilder()
                        .setProposalId(prefix + UUID.randomUUID().toString().substring(0, 8))
                        .setAction(action)
                        .setReason(reason)
                        .build())
                .getProposal());
  }

  /** Identifies the exact change, so that an approval is not used for a later edit of the file. */
  private static String prefix(String command, byte[] change) {
    byte[] hash = Hashing.newSha256().digest(change);
    return command + "-" + HexFormat.of().formatHex(hash, 0, 8) + "-";
  }

  /** Tells the approver what replaces a grant, because the action only names its revocation. */
  private static String summary(ResourceChange change) {
    String text = "apply: " + change.action() + " " + change.ref();
    if (change.after() instanceof CreateGrantRequest grant) {
      text += " to " + ResourceKind.GRANT.values(grant);
    }
    return abridged(text);
  }

  /** A text that fits into the reason of a request. */
  public static String abridged(String text) {
    return text.length() <= MAX_REASON_LENGTH
        ? text
        : text.substring(0, MAX_REASON_LENGTH - 1) + "…";
  }

  private static GuardedAction action(ResourceChange change) {
    GuardedAction.Builder action = GuardedAction.newBuilder().setResource(change.ref().fullName());
    if (change.after() instanceof SetNamespacePolicyRequest set) {
      action
          .setOperation(GuardedOperation.GUARDED_OPERATION_SET_NAMESPACE_POLICY)
          .setPolicy(set.getPolicy());
    } else if (change.after() instanceof CreateRoleRequest role) {
      action
          .setOperation(GuardedOperation.GUARDED_OPERATION_UPDATE_ROLE)
          .setResource(
              role.getPermissionsList().stream()
                  .map(permission -> MessageFieldParser.shortName(permission.getValueDescriptor()))
                  .collect(Collectors.joining(",", change.ref().fullName() + ":", "")));
    } else {
      action.setOperation(GuardedOperation.GUARDED_OPERATION_REVOKE_GRANT);
    }
    return action.build();
  }
}
