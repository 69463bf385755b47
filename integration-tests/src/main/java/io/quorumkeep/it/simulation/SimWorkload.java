// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.RevocationReason;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.PolicyCommand;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.v1.DeleteImageRequest;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GetImageRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.RecoverKeyVersionRequest;
import io.quorumkeep.v1.SealRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the clients of a run ask for, in an order that the seed decides. */
final class SimWorkload {
  private static final String APPS = "spiffe://example.org/apps/";
  private static final String OFFICERS = "spiffe://example.org/officers/";
  private static final List<Permission> RELEASES =
      List.of(
          Permission.RETRIEVE_KEY,
          Permission.RETRIEVE_KEY_VERSION,
          Permission.RETRIEVE_COMPROMISED_KEY,
          Permission.GET_KEY);
  private static final List<Permission> DUAL_CONTROL =
      List.of(
          Permission.CREATE_PROPOSAL,
          Permission.APPROVE_PROPOSAL,
          Permission.DESTROY_KEY,
          Permission.ARCHIVE_KEY,
          Permission.EXPORT_ARCHIVE,
          Permission.RECOVER_KEY);
  private static final WrappedMaterial NO_MATERIAL = new WrappedMaterial(1, new byte[1]);
  private static final int GRANTS = 4;
  private static final int FIRST = 4;
  private static final int REMEMBERED = 5;
  private static final int SOON_PERMILLE = 700;
  private static final int WORN_OUT_PERMILLE = 200;
  private static final int MANY_VERSIONS = 18;

  private final SimulationPlan plan;
  private final TargetVersionPicker targets;
  private final AttributeGenerator generator;
  private final ConditionalGrantGenerator conditions;
  private final SeededRandom random;
  private final List<SimOperation> bag = new ArrayList<>();
  private final List<Proposed> proposed = new ArrayList<>();
  private final Deque<Supplier<SimRequest>> soon = new ArrayDeque<>();
  private int made;
  private int oldestKey;

  /** A proposal that somebody was told to make. */
  private record Proposed(String id, GuardedAction action, Principal proposer) {}

  SimWorkload(
      SimulationPlan plan,
      SimWallClock calendar,
      TargetVersionPicker targets,
      SeededRandom random) {
    this.plan = plan;
    this.targets = targets;
    this.generator = new AttributeGenerator(calendar, random);
    this.conditions = new ConditionalGrantGenerator(calendar, random);
    this.random = random;
    for (Map.Entry<SimOperation, Integer> weight : plan.weights().entrySet()) {
      for (int i = 0; i < weight.getValue(); i++) {
        bag.add(weight.getKey());
      }
    }
  }

  boolean isExhausted() {
    return made >= plan.operations();
  }

  /** Calls handed out so far. */
  int made() {
    return made;
  }

  /** How long a proposal lives: its id says so, for the audit record does not. */
  static Duration lifetimeOf(String proposal) {
    return Duration.ofMinutes(Long.parseLong(proposal.substring(proposal.lastIndexOf('-') + 1)));
  }

  SimRequest next() {
    made++;
    if (made > FIRST && !soon.isEmpty() && random.chance(SOON_PERMILLE)) {
      return soon.remove().get();
    }
    SimOperation operation = made <= FIRST ? first(made) : random.pick(bag);
    if (operation == SimOperation.ROTATE && random.chance(WORN_OUT_PERMILLE)) {
      wearOut(key());
    }
    return switch (operation) {
      case CREATE -> create(key());
      case GRANT -> call(operation, principal(operation), ApiRequests.message(grant(grantId())));
      case UNGRANT ->
          call(
              operation,
              principal(operation),
              ApiRequests.message(new PolicyCommand.Revoke(grantId())));
      case PROPOSE -> propose();
      case APPROVE, WITHDRAW -> evaluateProposal(operation);
      case CARRY_OUT -> carryOut(anyProposed());
      case DELETE_IMAGE, EXPORT, RECOVER -> escrow(operation, recoverable(), "", anybody());
      case SET_POLICY -> setPolicy("ns" + random.below(2), generator.policy(), "");
      case SEAL -> call(operation, principal(operation), SealRequest.getDefaultInstance());
      case LIFT_SEAL -> liftSeal();
      case CHANGE_CONDITIONS -> changeConditions();
      default -> keyCall(operation);
    };
  }

  /** Other clients encrypt meanwhile, at nodes that may not know of the change yet. */
  private SimRequest changeConditions() {
    soon.addAll(Collections.nCopies(2, () -> keyCall(SimOperation.ENCRYPT)));
    String who = APPS + (random.chance(700) ? "*" : "app-" + random.below(3));
    Message change = conditions.change(who, random.chance(600) ? "*" : resource().text());
    return call(SimOperation.CHANGE_CONDITIONS, Simulation.ADMIN, change);
  }

  SimRequest liftSeal() {
    return call(SimOperation.LIFT_SEAL, Simulation.ADMIN, LiftSealRequest.getDefaultInstance());
  }

  /** Gives a key so many versions that it is destroyed in steps, and destroys it. */
  private void wearOut(KeyName key) {
    for (int i = 0; i < MANY_VERSIONS; i++) {
      soon.add(
          () ->
              call(
                  SimOperation.ROTATE,
                  Simulation.ADMIN,
                  new KeyVersionName(key, 0),
                  rotation(key)));
    }
    soon.add(() -> propose(GuardedAction.ofKey(GuardedOperation.DESTROY_KEY, key, 0)));
  }

  /** So that there is something to work with. */
  private static SimOperation first(int number) {
    return number <= 2 ? SimOperation.GRANT : SimOperation.CREATE;
  }

  private SimRequest create(KeyName key) {
    return call(
        SimOperation.CREATE,
        principal(SimOperation.CREATE),
        new KeyVersionName(key, 0),
        generator.newKey(key));
  }

  /** The node makes the material. */
  private static Message rotation(KeyName key) {
    return ApiRequests.message(new KeyCommand.Rotate(key, 1, NO_MATERIAL));
  }

  private SimRequest keyCall(SimOperation operation) {
    int version =
        switch (operation) {
          case RETRIEVE_VERSION -> random.between(1, 4);
          case ARCHIVE -> random.between(1, 3);
          case SUSPEND, REACTIVATE, REVOKE -> random.chance(300) ? random.between(1, 4) : 0;
          case SCHEDULE_DESTRUCTION, CANCEL_DESTRUCTION ->
              random.chance(700) ? random.between(1, 3) : 0;
          default -> 0;
        };
    if (version == 0
        && (operation == SimOperation.REVOKE
            || (operation == SimOperation.SCHEDULE_DESTRUCTION && random.chance(500)))) {
      // That key will not be of much use any more.
      oldestKey++;
    }
    boolean encrypts = operation == SimOperation.ENCRYPT;
    KeyVersionName active = encrypts && random.chance(850) ? targets.active(random) : null;
    KeyVersionName name = active == null ? new KeyVersionName(key(), version) : active;
    if (!operation.isUse()) {
      return call(operation, principal(operation), name, request(operation, name));
    }
    boolean protects = operation != SimOperation.RETRIEVE_VERSION;
    return new SimRequest(
        operation,
        principal(operation),
        new RequestId(random.any(), made),
        name,
        protects ? (random.chance(700) ? 1 : random.between(2, 9)) : 0,
        protects && !encrypts && random.chance(300) ? random.between(1, 2_000) : 0,
        encrypts ? conditions.encryption(name.key()) : null);
  }

  private Message request(SimOperation operation, KeyVersionName name) {
    KeyName key = name.key();
    int version = name.version();
    return switch (operation) {
      case GET -> GetKeyRequest.newBuilder().setName(name.toString()).build();
      case ACTIVATE -> ApiRequests.message(new KeyCommand.Activate(key));
      case ROTATE -> rotation(key);
      case SUSPEND -> ApiRequests.message(new KeyCommand.Suspend(key, version, ""));
      case REACTIVATE -> ApiRequests.message(new KeyCommand.Reactivate(key, version, ""));
      case REVOKE ->
          ApiRequests.message(
              new KeyCommand.Revoke(
                  key, version, random.pick(List.of(RevocationReason.values())), null));
      case ARCHIVE -> ApiRequests.message(new KeyCommand.Archive(key, version, null));
      case UPDATE -> ApiRequests.message(new KeyCommand.Update(key, generator.edit(), 0, ""));
      case SCHEDULE_DESTRUCTION ->
          ApiRequests.message(
              new KeyCommand.ScheduleDestruction(
                  key, version, Duration.ofDays(random.between(7, 12)), ""));
      case CANCEL_DESTRUCTION ->
          ApiRequests.message(new KeyCommand.CancelDestruction(key, version, ""));
      case FINALIZE -> FinalizeDestructionRequest.getDefaultInstance();
      default -> throw new IllegalArgumentException(operation + " is not about a key");
    };
  }

  private SimRequest call(SimOperation operation, Principal principal, Message request) {
    return call(operation, principal, new KeyVersionName(key(), 0), request);
  }

  private SimRequest call(
      SimOperation operation, Principal principal, KeyVersionName name, Message request) {
    return new SimRequest(
        operation, principal, new RequestId(random.any(), made), name, 0, 0, request);
  }

  private SimRequest propose() {
    return propose(action());
  }

  private SimRequest propose(GuardedAction action) {
    List<Integer> minutes = List.of(5, 600, 1_440, 1_440);
    String id = "p" + made + "-" + random.pick(minutes);
    boolean ofAdministrator =
        action.operation() == GuardedOperation.SET_NAMESPACE_POLICY
            || action.operation() == GuardedOperation.REVOKE_GRANT;
    Proposed next = new Proposed(id, action, ofAdministrator ? Simulation.ADMIN : officer());
    proposed.add(next);
    if (proposed.size() > REMEMBERED) {
      proposed.remove(0);
    }
    // A proposal is of use only if others see to it soon.
    if (random.chance(850)) {
      soon.add(() -> approve(next));
      soon.add(() -> carryOut(next));
    }
    GovernanceCommand command =
        new GovernanceCommand.CreateProposal(id, action, "", lifetimeOf(id));
    return call(SimOperation.PROPOSE, next.proposer(), ApiRequests.message(command));
  }

  private GuardedAction action() {
    if (random.chance(100)) {
      return GuardedAction.ofGrant(grantId());
    }
    if (random.chance(60)) {
      return GuardedAction.ofPolicy("ns" + random.below(2), generator.policy());
    }
    if (random.chance(350)) {
      KeyVersionName name = recoverable();
      return GuardedAction.ofKey(
          random.chance(750) ? GuardedOperation.RECOVER_KEY : GuardedOperation.EXPORT_ARCHIVE,
          name.key(),
          name.version());
    }
    KeyVersionName archived = random.chance(500) ? targets.archived(random) : null;
    int version = random.chance(700) ? random.between(1, 2) : 0;
    return archived == null
        ? GuardedAction.ofKey(GuardedOperation.DESTROY_KEY, key(), version)
        : GuardedAction.ofKey(
            GuardedOperation.DESTROY_KEY,
            archived.key(),
            random.chance(700) ? archived.version() : 0);
  }

  /** Mostly a version that can be brought back, if there is one. */
  private KeyVersionName recoverable() {
    KeyVersionName known = random.chance(850) ? targets.recoverable(random) : null;
    return known == null ? new KeyVersionName(key(), random.between(1, 2)) : known;
  }

  private SimRequest escrow(
      SimOperation operation, KeyVersionName name, String proposal, Principal who) {
    byte[] payload =
        operation == SimOperation.RECOVER ? targets.payload(name, random) : new byte[0];
    if (operation == SimOperation.RECOVER && payload.length == 0) {
      // Without a payload nobody can ask for a recovery, but for an escrow copy.
      return call(SimOperation.ARCHIVE, who, name, request(SimOperation.ARCHIVE, name));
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
    return call(operation, who, name, request);
  }

  private SimRequest setPolicy(String namespace, NamespacePolicy policy, String proposal) {
    return call(
        SimOperation.SET_POLICY,
        anybody(),
        ApiRequests.message(
            new GovernanceCommand.SetNamespacePolicy(namespace, policy, proposal, "")));
  }

  private Principal anybody() {
    return random.chance(100) ? officer() : Simulation.ADMIN;
  }

  /** By an officer who did not propose it. */
  private SimRequest approve(Proposed one) {
    Principal who = officer();
    while (who.equals(one.proposer())) {
      who = officer();
    }
    GovernanceCommand command = new GovernanceCommand.ApproveProposal(one.id(), "");
    return call(SimOperation.APPROVE, who, ApiRequests.message(command));
  }

  private SimRequest evaluateProposal(SimOperation operation) {
    Proposed one = anyProposed();
    String id = one == null ? "p0-5" : one.id();
    Principal who =
        one != null && random.chance(operation == SimOperation.APPROVE ? 100 : 500)
            ? one.proposer()
            : officer();
    GovernanceCommand command =
        operation == SimOperation.APPROVE
            ? new GovernanceCommand.ApproveProposal(id, "")
            : new GovernanceCommand.WithdrawProposal(id, "");
    return call(operation, who, ApiRequests.message(command));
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
    Principal who = one == null || random.chance(80) ? officer() : one.proposer();
    String id = one == null || random.chance(60) ? "" : one.id();
    if (action.operation() == GuardedOperation.REVOKE_GRANT) {
      String grant = action.resource().substring("grants/".length());
      return call(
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
      oldestKey++;
    }
    KeyVersionName lost = new KeyVersionName(key, Math.max(1, action.version()));
    if (random.chance(500) && !targets.safe().payloadsOf(lost).isEmpty()) {
      soon.add(
          () ->
              propose(
                  GuardedAction.ofKey(GuardedOperation.RECOVER_KEY, lost.key(), lost.version())));
    }
    if (action.version() > 0 && random.chance(50)) {
      return escrow(SimOperation.DELETE_IMAGE, new KeyVersionName(key, action.version()), id, who);
    }
    return call(
        SimOperation.CARRY_OUT,
        who,
        ApiRequests.message(new KeyCommand.Destroy(key, action.version(), id, "")));
  }

  private Principal officer() {
    return random.chance(150)
        ? Simulation.ADMIN
        : new Principal(OFFICERS + "officer-" + random.below(3));
  }

  private KeyName key() {
    int number = oldestKey + random.below(plan.keys());
    return new KeyName("ns" + number % 2, "key-" + number);
  }

  private Principal principal(SimOperation operation) {
    boolean anybody =
        switch (operation) {
          case RETRIEVE, RETRIEVE_VERSION -> random.chance(750);
          case ENCRYPT -> true;
          case GET -> random.chance(500);
          default -> random.chance(40);
        };
    return anybody && made > FIRST
        ? new Principal(APPS + "app-" + random.below(3))
        : Simulation.ADMIN;
  }

  private String grantId() {
    return made <= 2 ? (made == 1 ? "g0" : "officers") : "g" + random.below(GRANTS);
  }

  private PolicyCommand.Create grant(String id) {
    if (made == 2) {
      return new PolicyCommand.Create(
          id,
          new PrincipalPattern(OFFICERS + "*"),
          ResourcePattern.EVERYTHING,
          DUAL_CONTROL,
          GrantEffect.ALLOW);
    }
    if (made > 1 && random.chance(200)) {
      return new PolicyCommand.Create(
          id,
          new PrincipalPattern(OFFICERS + "officer-" + random.below(3)),
          resource(),
          List.of(Permission.APPROVE_PROPOSAL),
          random.chance(800) ? GrantEffect.DENY : GrantEffect.ALLOW);
    }
    if (made > 1 && random.chance(60)) {
      // Until somebody agrees to its end, the administrator can revoke no deny of this alone.
      return new PolicyCommand.Create(
          id,
          new PrincipalPattern(Simulation.ADMIN.uri()),
          resource(),
          List.of(Permission.REVOKE_GRANT),
          GrantEffect.DENY);
    }
    boolean everybody = made == 1 || random.chance(400);
    List<Permission> permissions = new ArrayList<>();
    for (Permission each : RELEASES) {
      if (made == 1 || random.chance(600)) {
        permissions.add(each);
      }
    }
    if (permissions.isEmpty()) {
      permissions.add(Permission.RETRIEVE_KEY);
    }
    return new PolicyCommand.Create(
        id,
        new PrincipalPattern(everybody ? APPS + "*" : APPS + "app-" + random.below(3)),
        made == 1 ? ResourcePattern.EVERYTHING : resource(),
        permissions,
        made > 1 && random.chance(150) ? GrantEffect.DENY : GrantEffect.ALLOW);
  }

  private ResourcePattern resource() {
    return switch (random.below(3)) {
      case 0 -> ResourcePattern.EVERYTHING;
      case 1 -> ResourcePattern.allKeysOf("ns" + random.below(2));
      default -> new ResourcePattern(key().toString());
    };
  }
}
