// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.v1.DeleteImageRequest;
import io.quorumkeep.v1.GetImageRequest;
import io.quorumkeep.v1.RecoverKeyVersionRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates proposals, approvals, and the operations that need them. */
final class ProposalRequests {
  private static final int REMEMBERED = 5;

  /** A proposal that somebody was told to make. */
  private record Proposed(String id, GuardedAction action, Principal proposer) {}

  private final RequestFactory calls;
  private final TargetVersionPicker targets;
  private final AttributeGenerator generator;
  private final SeededRandom random;
  private final List<Proposed> proposed = new ArrayList<>();

  ProposalRequests(
      RequestFactory calls,
      TargetVersionPicker targets,
      AttributeGenerator generator,
      SeededRandom random) {
    this.calls = calls;
    this.targets = targets;
    this.generator = generator;
    this.random = random;
  }

  SimRequest carryOutAny() {
    return carryOut(anyProposed());
  }

  SimRequest escrowWithoutProposal(SimOperation operation) {
    return escrow(operation, recoverable(), "", calls.anybody());
  }

  SimRequest setPolicyWithoutProposal() {
    return setPolicy("ns" + random.below(2), generator.policy(), "");
  }

  /** How long a proposal lives: its id says so, for the audit record does not. */
  static Duration lifetimeOf(String proposal) {
    return Duration.ofMinutes(Long.parseLong(proposal.substring(proposal.lastIndexOf('-') + 1)));
  }

  SimRequest propose() {
    return propose(action());
  }

  SimRequest propose(GuardedAction action) {
    List<Integer> minutes = List.of(5, 600, 1_440, 1_440);
    String id = "p" + calls.made() + "-" + random.pick(minutes);
    boolean ofAdministrator =
        action.operation() == GuardedOperation.SET_NAMESPACE_POLICY
            || action.operation() == GuardedOperation.REVOKE_GRANT;
    Proposed next = new Proposed(id, action, ofAdministrator ? Simulation.ADMIN : calls.officer());
    proposed.add(next);
    if (proposed.size() > REMEMBERED) {
      proposed.remove(0);
    }
    // A proposal is of use only if others see to it soon.
    if (random.chance(850)) {
      calls.soon(() -> approve(next));
      calls.soon(() -> carryOut(next));
    }
    GovernanceCommand command =
        new GovernanceCommand.CreateProposal(id, action, "", lifetimeOf(id));
    return calls.call(SimOperation.PROPOSE, next.proposer(), ApiRequests.message(command));
  }

  private GuardedAction action() {
    if (random.chance(100)) {
      return GuardedAction.ofGrant(GrantRequests.anyId(random));
    }
    if (random.chance(60)) {
      return GuardedAction.ofPolicy("ns" + random.below(2), generator.policy());
    }
    KeyVersionName destroyed = random.chance(150) ? targets.recoverable(random) : null;
    if (destroyed != null) {
      // What is left to destroy is its escrow copy.
      return GuardedAction.ofKey(
          GuardedOperation.DESTROY_KEY, destroyed.key(), destroyed.version());
    }
    if (random.chance(350)) {
      KeyVersionName name = recoverable();
      return random.chance(750)
          ? GuardedAction.ofKey(GuardedOperation.RECOVER_KEY, name.key(), name.version())
          : export(name);
    }
    KeyVersionName archived = random.chance(500) ? targets.archived(random) : null;
    int version = random.chance(700) ? random.between(1, 2) : 0;
    return archived == null
        ? GuardedAction.ofKey(GuardedOperation.DESTROY_KEY, calls.key(), version)
        : GuardedAction.ofKey(
            GuardedOperation.DESTROY_KEY,
            archived.key(),
            random.chance(700) ? archived.version() : 0);
  }

  /** Few runs have a destroyed version with an escrow copy, so the copy of a living one will do. */
  private GuardedAction export(KeyVersionName wanted) {
    KeyVersionName living = targets.isDestroyed(wanted) ? null : targets.archived(random);
    KeyVersionName name = living == null ? wanted : living;
    return GuardedAction.ofKey(GuardedOperation.EXPORT_ARCHIVE, name.key(), name.version());
  }

  /** Mostly a version that can be brought back, if there is one. */
  private KeyVersionName recoverable() {
    KeyVersionName known = random.chance(850) ? targets.recoverable(random) : null;
    return known == null ? new KeyVersionName(calls.key(), random.between(1, 2)) : known;
  }

  private SimRequest escrow(
      SimOperation operation, KeyVersionName name, String proposal, Principal who) {
    byte[] payload =
        operation == SimOperation.RECOVER ? targets.payload(name, random) : new byte[0];
    if (operation == SimOperation.RECOVER && payload.length == 0) {
      // Without a payload nobody can ask for a recovery, but for an escrow copy.
      return calls.call(SimOperation.ARCHIVE, who, name, KeyRequests.archiving(name));
    }
    String approved = proposal.isEmpty() ? "" : "proposals/" + proposal;
    Message request =
        switch (operation) {
          case RECOVER ->
              RecoverKeyVersionRequest.newBuilder()
                  .setName(name.toString())
                  .setPayload(ByteString.copyFrom(payload))
                  .setProposal(approved)
                  .build();
          case DELETE_IMAGE ->
              DeleteImageRequest.newBuilder()
                  .setName(name.toString())
                  .setProposal(approved)
                  .build();
          default ->
              GetImageRequest.newBuilder().setName(name.toString()).setProposal(approved).build();
        };
    return calls.call(operation, who, name, request);
  }

  private SimRequest setPolicy(String namespace, NamespacePolicy policy, String proposal) {
    return calls.call(
        SimOperation.SET_POLICY,
        calls.anybody(),
        ApiRequests.message(
            new GovernanceCommand.SetNamespacePolicy(namespace, policy, proposal, "")));
  }

  /** By an officer who did not propose it. */
  private SimRequest approve(Proposed one) {
    Principal who = calls.officer();
    while (who.equals(one.proposer())) {
      who = calls.officer();
    }
    GovernanceCommand command = new GovernanceCommand.ApproveProposal(one.id(), "");
    return calls.call(SimOperation.APPROVE, who, ApiRequests.message(command));
  }

  SimRequest evaluateProposal(SimOperation operation) {
    Proposed one = anyProposed();
    String id = one == null ? "p0-5" : one.id();
    Principal who =
        one != null && random.chance(operation == SimOperation.APPROVE ? 100 : 500)
            ? one.proposer()
            : calls.officer();
    GovernanceCommand command =
        operation == SimOperation.APPROVE
            ? new GovernanceCommand.ApproveProposal(id, "")
            : new GovernanceCommand.WithdrawProposal(id, "");
    return calls.call(operation, who, ApiRequests.message(command));
  }

  private @Nullable Proposed anyProposed() {
    if (proposed.isEmpty()) {
      return null;
    }
    return random.chance(600) ? proposed.get(proposed.size() - 1) : random.pick(proposed);
  }

  /** Mostly as it was proposed; now and then by another, or something else, or without. */
  private SimRequest carryOut(@Nullable Proposed one) {
    GuardedAction action = one == null || random.chance(60) ? action() : one.action();
    Principal who = one == null || random.chance(80) ? calls.officer() : one.proposer();
    String id = one == null || random.chance(60) ? "" : one.id();
    if (action.operation() == GuardedOperation.REVOKE_GRANT) {
      String grant = action.resource().substring("grants/".length());
      return calls.call(
          SimOperation.UNGRANT, who, ApiRequests.message(new PolicyCommand.Revoke(grant, id)));
    }
    NamespacePolicy policy = action.policy();
    if (policy != null) {
      return setPolicy(action.namespace(), policy, id);
    }
    KeyName key = KeyName.parse(action.resource());
    if (action.operation() != GuardedOperation.DESTROY_KEY) {
      SimOperation operation =
          action.operation() == GuardedOperation.RECOVER_KEY
              ? SimOperation.RECOVER
              : SimOperation.EXPORT;
      return escrow(operation, new KeyVersionName(key, action.version()), id, who);
    }
    if (action.version() == 0 && random.chance(300)) {
      calls.retireKey();
    }
    KeyVersionName lost = new KeyVersionName(key, Math.max(1, action.version()));
    if (random.chance(500) && !targets.safe().payloadsOf(lost).isEmpty()) {
      calls.soon(() ->
          propose(GuardedAction.ofKey(GuardedOperation.RECOVER_KEY, lost.key(), lost.version())));
    }
    if (action.version() > 0 && random.chance(targets.isDestroyed(lost) ? 700 : 50)) {
      return escrow(SimOperation.DELETE_IMAGE, new KeyVersionName(key, action.version()), id, who);
    }
    return calls.call(
        SimOperation.CARRY_OUT,
        who,
        ApiRequests.message(new KeyCommand.Destroy(key, action.version(), id, "")));
  }
}
