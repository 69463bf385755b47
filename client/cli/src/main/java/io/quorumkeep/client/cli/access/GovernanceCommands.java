// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.DurationFormat;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.command.NamespacePolicyEditor;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.OutputPrinter;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.GetProposalRequest;
import io.quorumkeep.v1.GovernanceServiceGrpc;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.Proposal;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import java.util.List;
import java.util.UUID;

/** Commands about namespace policies, and about operations that need more than one person. */
public final class GovernanceCommands {
  private static final String NAMESPACE = "pay, or namespaces/pay.";
  private static final String PROPOSAL = "lower-it, or proposals/lower-it.";

  private GovernanceCommands() {}

  public static List<CliCommand> ofNamespaces() {
    return List.of(
        CliCommand.calling(
            "list",
            KeyServiceGrpc.getListNamespacesMethod(),
            "Lists the namespaces whose keys you may list."),
        CliCommand.calling("get", KeyServiceGrpc.getGetNamespaceMethod(), "Shows a namespace.")
            .about("NAMESPACE", ResourceNameExpander::namespace, NAMESPACE),
        CliCommand.calling(
                "set",
                KeyServiceGrpc.getSetNamespaceMethod(),
                "Declares a namespace, or replaces its description and labels.")
            .about("NAMESPACE", ResourceNameExpander::namespace, NAMESPACE)
            .field("--description", "description", "What it is for.")
            .field("--label", "labels", "May be repeated.")
            .saying(invocation -> List.of("declared " + invocation.subject())),
        CliCommand.calling(
                "delete",
                KeyServiceGrpc.getDeleteNamespaceMethod(),
                "Deletes the declaration of a namespace, but not its keys or policy.")
            .about("NAMESPACE", ResourceNameExpander::namespace, NAMESPACE)
            .saying(invocation -> List.of("deleted the declaration of " + invocation.subject())),
        CliCommand.group(
            "policy",
            "Shows or sets the policy: minimum key strength and required approvals.",
            GovernanceCommands::ofPolicies));
  }

  private static List<CliCommand> ofPolicies() {
    return List.of(
        CliCommand.calling(
                "get",
                GovernanceServiceGrpc.getGetNamespacePolicyMethod(),
                "Shows the current policy.")
            .about("NAMESPACE", ResourceNameExpander::namespace, NAMESPACE),
        NamespacePolicyEditor.addTo(
                CliCommand.of(
                        "set",
                        "Updates the policy; omitted settings are unchanged.",
                        "Weakening it requires an approved proposal. With only --proposal, sets"
                            + " the proposed policy.")
                    .filling(SetNamespacePolicyRequest.getDefaultInstance())
                    .about("NAMESPACE", ResourceNameExpander::namespace, NAMESPACE),
                "policy")
            .guardedAs("set-namespace-policy")
            .field("--reason", CommonHelp.WHY)
            .flag("--dry-run", "", "Show the resulting policy without setting it.")
            .does(GovernanceCommands::setPolicy),
        AllowKeyTypesCommand.command());
  }

  public static List<CliCommand> ofProposals() {
    return List.of(
        create(),
        CliCommand.calling(
                "approve",
                GovernanceServiceGrpc.getApproveProposalMethod(),
                "Shows a proposal and approves it after confirmation.")
            .about("PROPOSAL", ResourceNameExpander::proposal, PROPOSAL)
            .field("--reason", CommonHelp.WHY)
            .flag("--yes", "", "Approve without showing it or prompting.")
            .does(GovernanceCommands::approve),
        CliCommand.calling(
                "withdraw",
                GovernanceServiceGrpc.getWithdrawProposalMethod(),
                "Withdraws a proposal: your own, or one that you may approve.")
            .about("PROPOSAL", ResourceNameExpander::proposal, PROPOSAL)
            .field("--reason", CommonHelp.WHY)
            .asking("Withdrawing %s cancels it."),
        CliCommand.calling(
                "get",
                GovernanceServiceGrpc.getGetProposalMethod(),
                "Shows the details of a proposal.")
            .about("PROPOSAL", ResourceNameExpander::proposal, PROPOSAL),
        CliCommand.calling(
                "list", GovernanceServiceGrpc.getListProposalsMethod(), "Lists proposals by name.")
            .field("--state", "Only pending, approved, expired, withdrawn or consumed ones."));
  }

  private static ExitCode setPolicy(CommandContext invocation) {
    boolean changes = NamespacePolicyEditor.areGiven(invocation);
    if (!changes && !invocation.has("--proposal")) {
      throw new UsageException("nothing to change: see set --help");
    }
    SetNamespacePolicyRequest.Builder request = SetNamespacePolicyRequest.newBuilder();
    if (changes) {
      request.setPolicy(NamespacePolicyEditor.inForce(invocation, invocation.subject()));
    }
    invocation.fill(request);
    if (!changes) {
      request.setPolicy(proposal(invocation, request.getProposal()).getAction().getPolicy());
    }
    if (invocation.has("--dry-run")) {
      invocation.message("nothing was set; the policy would be:");
      invocation.output().print(request.getPolicy());
      return ExitCode.OK;
    }
    return invocation.call(GovernanceServiceGrpc.getSetNamespacePolicyMethod(), request.build());
  }

  private static CliCommand create() {
    return NamespacePolicyEditor.addTo(
            CliCommand.of(
                    "create",
                    "Requests approval for one operation on one resource. Once it is approved,"
                        + " run the operation with --proposal.",
                    "For set-namespace-policy, the options specify the changes to the current"
                        + " policy.")
                .filling(CreateProposalRequest.getDefaultInstance())
                .argument(
                    "OPERATION",
                    "destroy-key, recover-key, export-archive, set-namespace-policy,"
                        + " revoke-grant, update-role, set-offsite-policy, waive-offsite-policy or"
                        + " forget-backup-archive.")
                .argument(
                    "RESOURCE",
                    "pay/card, pay/card/3, a namespace, a grant, ROLE:PERMISSION,…, off-site"
                        + " copies, a duration or an archive, depending on the operation.")
                .field("--id", "proposal_id", "Its name. Default: a generated name.")
                .field("--reason", CommonHelp.WHY)
                .field("--lifetime", "Its lifetime, such as 2h, up to the policy's limit.")
                .field(
                    "--digest",
                    "action.digest",
                    "SHA-256 of the operation's other parameters, in hexadecimal."),
            "action.policy")
        .flag("--dry-run", "", "Show the proposal without submitting it.")
        .does(GovernanceCommands::propose);
  }

  private static ExitCode propose(CommandContext invocation) {
    GuardedAction.Builder action = GuardedAction.newBuilder();
    MessageFieldParser.set(action, "operation", List.of(invocation.argument(0)));
    String resource = resource(action.getOperation(), invocation.argument(1));
    boolean ofPolicy =
        action.getOperation() == GuardedOperation.GUARDED_OPERATION_SET_NAMESPACE_POLICY;
    if (ofPolicy != NamespacePolicyEditor.areGiven(invocation)) {
      throw new UsageException(
          "policy options are required for set-namespace-policy, and not allowed otherwise");
    }
    if (ofPolicy) {
      action.setPolicy(NamespacePolicyEditor.inForce(invocation, resource));
    }
    CreateProposalRequest.Builder request =
        CreateProposalRequest.newBuilder()
            .setProposalId("p-" + UUID.randomUUID())
            .setAction(action.setResource(resource));
    invocation.fillFlags(request);
    if (invocation.has("--dry-run")) {
      invocation.message("nothing was proposed; the proposal would be:");
      invocation.output().print(request.getAction());
      return ExitCode.OK;
    }
    return invocation.call(GovernanceServiceGrpc.getCreateProposalMethod(), request.build());
  }

  private static String resource(GuardedOperation operation, String text) {
    return switch (operation) {
      case GUARDED_OPERATION_SET_NAMESPACE_POLICY -> ResourceNameExpander.namespace(text);
      case GUARDED_OPERATION_SET_OFFSITE_POLICY -> "offsite/" + text;
      case GUARDED_OPERATION_WAIVE_OFFSITE_POLICY -> "offsite/" + DurationFormat.parse(text);
      case GUARDED_OPERATION_FORGET_BACKUP_ARCHIVE ->
          "offsite/archives/" + text.replaceFirst("^archives/", "");
      case GUARDED_OPERATION_UPDATE_ROLE -> RoleCommands.proposed(text);
      case GUARDED_OPERATION_REVOKE_GRANT -> ResourceNameExpander.grant(text);
      case GUARDED_OPERATION_EXPORT_ARCHIVE ->
          text.equals("*") || text.contains("/")
              ? ResourceNameExpander.resource(text)
              : ResourceNameExpander.namespace(text);
      case GUARDED_OPERATION_RECOVER_KEY -> ResourceNameExpander.anyOfKeys(text);
      default -> ResourceNameExpander.keyOrVersion(text);
    };
  }

  private static ExitCode approve(CommandContext invocation) {
    if (!invocation.has("--yes")) {
      // What a proposal says never changes, so what is shown here is what is approved.
      new OutputPrinter(invocation.terminal().err(), /* json= */ false, /* headers= */ true)
          .print(proposal(invocation, invocation.subject()));
      invocation.confirm("Approving lets its proposer do this.", invocation.subject());
    }
    return invocation.call(GovernanceServiceGrpc.getApproveProposalMethod());
  }

  private static Proposal proposal(CommandContext invocation, String name) {
    return invocation
        .admin()
        .getProposal(GetProposalRequest.newBuilder().setName(name).build())
        .getProposal();
  }
}
