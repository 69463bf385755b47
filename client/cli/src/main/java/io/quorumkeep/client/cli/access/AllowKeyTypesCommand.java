// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import io.quorumkeep.client.cli.apply.Proposals;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetNamespacePolicyRequest;
import io.quorumkeep.v1.GetProposalRequest;
import io.quorumkeep.v1.GovernanceServiceGrpc;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.Proposal;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** {@code namespace policy allow}: the command that a refusal by a policy names. */
final class AllowKeyTypesCommand {
  private static final GuardedOperation OPERATION =
      GuardedOperation.GUARDED_OPERATION_SET_NAMESPACE_POLICY;

  /** Each poll leaves an audit record. */
  private static final int POLL_SECONDS = 3;

  private final CommandContext invocation;
  private final String namespace;
  private final Set<KeyAlgorithm> types = EnumSet.noneOf(KeyAlgorithm.class);

  private AllowKeyTypesCommand(CommandContext invocation) {
    this.invocation = invocation;
    this.namespace = invocation.subject();
    for (String text : invocation.arguments(1)) {
      KeyAlgorithm type =
          KeyAlgorithm.valueOf(MessageFieldParser.constant(KeyAlgorithm.getDescriptor(), text));
      if (type == KeyAlgorithm.KEY_ALGORITHM_UNSPECIFIED) {
        throw new UsageException("not a key type: \"" + text + "\"");
      }
      types.add(type);
    }
  }

  static CliCommand command() {
    return CliCommand.of(
            "allow",
            "Allows more key types, with the smallest change to the policy.",
            "If the change needs approval, creates a proposal and exits with 9. Run the same"
                + " command again once it is approved.")
        .about("NAMESPACE", ResourceNameExpander::namespace, "pay, or namespaces/pay.")
        .arguments("KEY_TYPE", "Such as RSA_2048 or RSA_3072_PKCS1.")
        .flag("--reason", "TEXT", CommonHelp.WHY)
        .flag("--wait", "", "Wait for the approval, then set the policy.")
        .flag("--dry-run", "", "Show the resulting policy without setting or proposing it.")
        .does(invocation -> new AllowKeyTypesCommand(invocation).run());
  }

  private ExitCode run() throws InterruptedException {
    NamespacePolicy before = policyInForce();
    if (PolicyWidening.allowedBy(before).containsAll(types)) {
      invocation.message(namespace + " already allows " + names(types));
      invocation.output().print(before);
      return ExitCode.OK;
    }
    NamespacePolicy after = PolicyWidening.allowing(before, types, this::featureLevel);
    reportSideEffects(before, after);
    if (invocation.has("--dry-run")) {
      invocation.message("nothing was set; the policy would be:");
      invocation.output().print(after);
      return ExitCode.OK;
    }
    if (!needsApproval(before)) {
      return set(after, "");
    }
    GuardedAction action =
        GuardedAction.newBuilder()
            .setOperation(OPERATION)
            .setResource(namespace)
            .setPolicy(after)
            .build();
    Proposal proposal = new Proposals(invocation.admin()).findOrCreate("allow", action, reason());
    if (isPending(proposal)) {
      explainApproval(proposal);
      if (!invocation.has("--wait")) {
        return ExitCode.APPROVAL_PENDING;
      }
      awaitDecision(proposal.getName());
      if (!policyInForce().equals(before)) {
        invocation.message("the policy was changed in the meantime: run this command again");
        return ExitCode.CONFLICT;
      }
    }
    return set(after, proposal.getName());
  }

  private NamespacePolicy policyInForce() {
    return invocation
        .admin()
        .getNamespacePolicy(GetNamespacePolicyRequest.newBuilder().setName(namespace).build())
        .getPolicy();
  }

  private int featureLevel() {
    return invocation
        .admin()
        .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
        .getFeatureLevel();
  }

  private void reportSideEffects(NamespacePolicy before, NamespacePolicy after) {
    Set<KeyAlgorithm> others = PolicyWidening.allowedBy(after);
    others.removeAll(PolicyWidening.allowedBy(before));
    others.removeAll(types);
    if (!others.isEmpty()) {
      invocation.message(
          "this also allows " + names(others) + ", so that RSA keys keep signing with PKCS#1 v1.5");
    }
  }

  private static boolean needsApproval(NamespacePolicy policy) {
    return policy.getRequiredApprovalsList().stream()
        .noneMatch(needed -> needed.getOperation() == OPERATION && needed.getCount() == 0);
  }

  private static boolean isPending(Proposal proposal) {
    return proposal.getState() == ProposalState.PROPOSAL_STATE_PENDING;
  }

  private void explainApproval(Proposal proposal) {
    String approve = "  quorumkeep proposal approve " + ResourceRef.lastSegment(proposal.getName());
    invocation.message("this weakens the policy, so another administrator must approve it:");
    invocation.message(approve);
    if (!invocation.usesToken()) {
      explainDevCluster(approve);
    }
    invocation.message(
        invocation.has("--wait") ? "waiting for the approval …" : "then run this command again");
  }

  /** A cluster of {@code quorumkeep dev} has one administrator, in DIRECTORY/pki/clients. */
  private void explainDevCluster(String approve) {
    Path clients = invocation.certificate().toAbsolutePath().resolveSibling("");
    Path directory = clients.resolve("../..").normalize();
    if (!Files.exists(directory.resolve("dev.lock"))) {
      return;
    }
    invocation.message("on this development cluster, you can be that administrator:");
    if (!Files.exists(clients.resolve("approver.pem"))) {
      invocation.message(
          "  quorumkeep init --directory " + quoted(directory) + " --client approver");
      invocation.message(
          "  quorumkeep grant create approver --principal "
              + invocation.principal().replaceFirst("(//[^/]*/).*", "$1approver")
              + " --resource '*' --permission approve-proposal,list-proposals");
    }
    invocation.message(
        approve
            + " --cert "
            + quoted(clients.resolve("approver.pem"))
            + " --key "
            + quoted(clients.resolve("approver.key")));
  }

  private static String quoted(Path path) {
    String text = path.toString();
    return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  /** Ends when the proposal is approved, withdrawn or expired. */
  private void awaitDecision(String name) throws InterruptedException {
    GetProposalRequest request = GetProposalRequest.newBuilder().setName(name).build();
    while (isPending(invocation.admin().getProposal(request).getProposal())) {
      TimeUnit.SECONDS.sleep(POLL_SECONDS);
    }
  }

  private ExitCode set(NamespacePolicy policy, String proposal) {
    return invocation.call(
        GovernanceServiceGrpc.getSetNamespacePolicyMethod(),
        SetNamespacePolicyRequest.newBuilder()
            .setName(namespace)
            .setPolicy(policy)
            .setProposal(proposal)
            .setReason(reason())
            .build());
  }

  private String reason() {
    return invocation.text("--reason").orElseGet(() -> Proposals.abridged("allow " + names(types)));
  }

  private static String names(Set<KeyAlgorithm> types) {
    return types.stream()
        .map(type -> MessageFieldParser.shortName(type.getValueDescriptor()))
        .collect(Collectors.joining(", "));
  }
}
