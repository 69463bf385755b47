// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.v1.LiftSealRequest;
import io.quorumkeep.v1.PlannedChange;
import io.quorumkeep.v1.SealRequest;
import io.quorumkeep.v1.ValidateChangesRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** What the clients of a run ask for, in an order that the seed decides. */
final class SimWorkload {
  private static final int MIN_FAULTS = 5;
  private static final int SOON_PERMILLE = 700;
  private static final int WORN_OUT_PERMILLE = 200;
  private static final int MANY_VERSIONS = 18;
  private static final int BATCHED_PERMILLE = 150;
  private static final int VALIDATED_PERMILLE = 400;

  private final SimulationPlan plan;
  private final SimulationTrace journal;
  private final SeededRandom random;
  private final RequestFactory calls;
  private final KeyRequests keys;
  private final GrantRequests grants;
  private final ProposalRequests proposals;
  private final ComputationRequests computations;
  private final CatalogRequests catalog;
  private final ClusterRequests cluster;
  private final List<SimOperation> bag = new ArrayList<>();

  SimWorkload(SimEnvironment world, SeededRandom random) {
    this.plan = world.plan();
    this.journal = world.journal();
    this.random = random;
    this.calls = new RequestFactory(world, random);
    TargetVersionPicker targets = new TargetVersionPicker(world.checker(), world.safe());
    AttributeGenerator attributes = new AttributeGenerator(world.calendar(), random);
    this.keys = new KeyRequests(calls, plan, attributes, random);
    this.grants = new GrantRequests(calls, plan, world.calendar(), random);
    this.proposals = new ProposalRequests(calls, targets, attributes, random);
    this.computations = new ComputationRequests(calls, plan, targets, random);
    this.catalog = new CatalogRequests(calls, targets, random);
    this.cluster = new ClusterRequests(calls, world, random);
    plan.weights()
        .forEach((operation, weight) -> bag.addAll(Collections.nCopies(weight, operation)));
  }

  /** A run whose faults are all rare goes on until some of them have struck. */
  boolean isExhausted() {
    return calls.made() >= plan.operations() && journal.faults() >= MIN_FAULTS;
  }

  RequestFactory calls() {
    return calls;
  }

  ComputationRequests computations() {
    return computations;
  }

  /** Calls handed out so far. */
  int made() {
    return calls.made();
  }

  /** The next request that the feature level of the cluster has. */
  SimRequest next() {
    calls.beginNext();
    SimRequest next = draw();
    while (!next.isKnownAt(calls.level())) {
      next = draw();
    }
    // Batches and dry runs pass the gateway, which refuses members of groups at lower levels.
    if (!plan.broad() || !Feature.ACCOUNTS.isEnabledAt(calls.level())) {
      return next;
    }
    if (next.canBeBatched() && random.chance(BATCHED_PERMILLE)) {
      return next.inBatch();
    }
    return random.chance(VALIDATED_PERMILLE) ? validatedFirst(next) : next;
  }

  /** A request of this operation, unless an earlier request has one that must follow it. */
  SimRequest nextOf(SimOperation operation) {
    calls.beginNext();
    return calls.following().isEmpty() ? generate(operation) : calls.following().remove().get();
  }

  SimRequest liftSeal() {
    return calls.call(
        SimOperation.LIFT_SEAL, Simulation.ADMIN, LiftSealRequest.getDefaultInstance());
  }

  private SimRequest draw() {
    if (calls.made() <= RequestFactory.FIRST) {
      return calls.made() <= 2 ? grants.create() : keys.create();
    }
    if (!calls.following().isEmpty() && random.chance(SOON_PERMILLE)) {
      return calls.following().remove().get();
    }
    SimOperation operation = random.pick(bag);
    if (operation == SimOperation.ROTATE
        && random.chance(WORN_OUT_PERMILLE)
        && plan.slowAlgorithm() == null) {
      wearOut(calls.key());
    }
    return generate(operation);
  }

  private SimRequest generate(SimOperation operation) {
    return switch (operation) {
      case CREATE -> keys.create();
      case GRANT -> grants.create();
      case UNGRANT -> grants.revoke();
      case CHANGE_CONDITIONS -> changeConditions();
      case PROPOSE -> proposals.propose();
      case APPROVE, WITHDRAW -> proposals.evaluateProposal(operation);
      case CARRY_OUT -> proposals.carryOutAny();
      case DELETE_IMAGE, EXPORT, RECOVER -> proposals.escrowWithoutProposal(operation);
      case SET_POLICY -> proposals.setPolicyWithoutProposal();
      case SEAL -> calls.call(operation, SealRequest.newBuilder());
      case LIFT_SEAL -> liftSeal();
      case ENCRYPT -> computations.encrypt();
      case COMPUTE -> computations.any();
      case CHECK_LEASES -> computations.checkLeases();
      case CHANGE_ALIAS -> catalog.changeAlias();
      case CHANGE_NAMESPACE -> catalog.changeNamespace();
      case SET_ATTRIBUTES -> catalog.setAttributes();
      case TESTIFY -> cluster.testify();
      case CHANGE_MEMBERS -> cluster.changeMembers();
      case RAISE_LEVEL -> cluster.raiseLevel();
      case ROTATE_ROOT_KEYS -> cluster.rotateRootKeys();
      default -> keys.keyCall(operation);
    };
  }

  /** Other clients encrypt meanwhile, at nodes that may not know of the change yet. */
  private SimRequest changeConditions() {
    calls.soon(computations::encrypt);
    calls.soon(computations::encrypt);
    return grants.changeConditions();
  }

  /** Gives a key so many versions that it is destroyed in steps, and destroys it. */
  private void wearOut(KeyName key) {
    for (int i = 0; i < MANY_VERSIONS; i++) {
      calls.soon(() -> keys.rotate(key));
    }
    calls.soon(() -> proposals.propose(GuardedAction.ofKey(GuardedOperation.DESTROY_KEY, key, 0)));
  }

  /** Asks what would become of a change, if a dry run takes it, and then makes it. */
  SimRequest validatedFirst(SimRequest change) {
    PlannedChange planned = PredictionChecker.plan(change);
    if (planned == null) {
      return change;
    }
    Message request = ValidateChangesRequest.newBuilder().addChanges(planned).build();
    return calls.call(SimOperation.VALIDATE, Simulation.ADMIN, request).followedBy(change);
  }
}
