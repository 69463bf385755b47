// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import com.google.protobuf.Message;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.Proposal;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.RevokeGrantRequest;
import java.io.PrintStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Executes a validated plan, except for the changes that wait for approval. */
final class Applier {
  private final CommandContext invocation;
  private final String reason;
  private final Map<ResourceChange, String> approved = new HashMap<>();
  private final Map<ResourceRef, String> pending = new HashMap<>();

  Applier(CommandContext invocation) {
    this.invocation = invocation;
    this.reason = invocation.text("--reason").orElse("");
  }

  ExitCode apply(Plan plan, Map<Step, ChangeValidation> results) {
    List<Step> denied = select(results, ChangeValidation::getPermissionDenied);
    if (!denied.isEmpty()) {
      denied.forEach(step ->
          invocation.message(
              plan.locate(step.ref()) + ": " + step.ref() + ": you need " + step.permissions()));
      invocation.message("error: permission denied; nothing was changed");
      return ExitCode.DENIED;
    }
    propose(select(results, ChangeValidation::getApprovalRequired));
    Plan ready = withoutPending(plan);
    if (!execute(ready.steps())) {
      return ExitCode.CONFLICT;
    }

    Set<ResourceChange> waiting = new LinkedHashSet<>(plan.changes());
    ready.changes().forEach(waiting::remove);
    for (ResourceChange change : waiting) {
      String proposal = pending.getOrDefault(change.ref(), "");
      print(change.ref(), proposal.isEmpty() ? "postponed" : "proposed", proposal);
    }
    invocation.message(
        ready.changes().size()
            + " changed, "
            + plan.unchanged()
            + " unchanged"
            + (waiting.isEmpty() ? "" : ", " + waiting.size() + " waiting for approval"));
    if (waiting.isEmpty()) {
      return ExitCode.OK;
    }
    invocation.message("have others run 'quorumkeep proposal approve NAME', then apply again");
    return invocation.has("--allow-pending") ? ExitCode.OK : ExitCode.APPROVAL_PENDING;
  }

  private void propose(List<Step> guarded) {
    if (guarded.isEmpty()) {
      return;
    }
    Proposals proposals = new Proposals(invocation.admin());
    for (Step step : guarded) {
      Proposal proposal = proposals.findOrCreate(step.change(), reason);
      if (proposal.getState() == ProposalState.PROPOSAL_STATE_APPROVED) {
        approved.put(step.change(), proposal.getName());
      } else {
        pending.put(step.ref(), proposal.getName());
      }
    }
  }

  /** Also postpones what fails without the pending changes, such as a key that a policy forbids. */
  private Plan withoutPending(Plan plan) {
    Plan ready = plan;
    Set<ResourceRef> postponed = new HashSet<>();
    Collection<ResourceRef> failing = pending.keySet();
    while (postponed.addAll(failing)) {
      ready = plan.without(postponed);
      failing =
          select(
                  ready.validate(invocation.admin()),
                  result -> result.getPermissionDenied() || !result.getReason().isEmpty())
              .stream()
              .map(Step::ref)
              .toList();
    }
    return ready;
  }

  /** Stops at the first failure, because later steps are only safe after the earlier ones. */
  private boolean execute(List<Step> steps) {
    for (int done = 0; done < steps.size(); done++) {
      Step step = steps.get(done);
      String proposal = approved.getOrDefault(step.change(), "");
      try {
        Message response = withReason(step).with("proposal", proposal).send(invocation.admin());
        print(step.ref(), step.change().action() + "d", proposal);
        invocation.reportOffsite(response);
      } catch (QuorumkeepException e) {
        invocation.message(
            "stopped at "
                + step.ref()
                + " after "
                + done
                + " of "
                + steps.size()
                + " steps; apply again to continue");
        if (e.reason().startsWith("APPROVAL")) {
          // The usual hint names --proposal, which this command does not have.
          invocation.message("error: " + e.failure().description() + " " + proposal);
          return false;
        }
        throw e;
      }
    }
    return true;
  }

  /** A revocation has a reason only at the feature level at which a prune names its manager. */
  private Step withReason(Step step) {
    return step.request() instanceof RevokeGrantRequest revoke && revoke.getManagedBy().isEmpty()
        ? step
        : step.with("reason", reason);
  }

  private void print(ResourceRef ref, String result, String proposal) {
    PrintStream out = invocation.terminal().out();
    if (invocation.output().isJson()) {
      invocation
          .output()
          .print(
              Map.of(
                  "kind",
                  ref.kind().label(),
                  "name",
                  ref.shortName(),
                  "result",
                  result,
                  "proposal",
                  proposal));
    } else {
      out.println(ref + " " + result + (proposal.isEmpty() ? "" : " (" + proposal + ")"));
    }
    out.flush();
  }

  static List<Step> select(
      Map<Step, ChangeValidation> results, Predicate<ChangeValidation> wanted) {
    return results.entrySet().stream()
        .filter(entry -> wanted.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
