// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.fault.LogEntry;
import io.quorumkeep.it.fault.LogWatch;
import io.quorumkeep.it.fault.RaftFiles;
import io.quorumkeep.node.api.operations.MethodSchema;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/**
 * What a node's files show at one step of a {@link Moment}.
 *
 * @param step in words, for the storm's log
 */
record Sign(String step, Predicate<NodeProcess> isShownBy) {
  private static final List<Class<? extends ErasureCommand>> ERASURE_STEPS =
      List.of(
          ErasureCommand.OfferEpoch.class,
          ErasureCommand.HoldEpoch.class,
          ErasureCommand.TurnEpoch.class,
          ErasureCommand.RewrapMaterials.class,
          ErasureCommand.CompleteRewrap.class,
          ErasureCommand.AttestErasure.class);

  private static final int RAISE =
      new MethodSchema(OperationRegistry.methodOf(RaiseFeatureLevelRequest.getDescriptor()))
          .number();

  /**
   * Draws a step of the moment. Call this before the procedure begins.
   *
   * @param subject the node that joins, leaves or heals, if the moment has one
   */
  static Sign of(Moment moment, NodeProcess subject, List<NodeProcess> nodes, Random random) {
    return switch (moment) {
      case JOIN -> configuration(nodes, entry -> entry.hasMember(subject), random);
      case PROMOTION -> configuration(nodes, entry -> entry.hasVoter(subject), random);
      case REMOVAL -> configuration(nodes, entry -> entry.lacksVoter(subject), random);
      case SNAPSHOT_INSTALL ->
          new Sign(
              "first chunk", node -> node.equals(subject) && RaftFiles.isReceivingSnapshot(node));
      case HEAL ->
          random.nextBoolean()
              ? file("fenced", subject, "fault")
              : file("rejoining", subject, "rejoin");
      case ERASURE -> {
        Class<?> step = ERASURE_STEPS.get(random.nextInt(ERASURE_STEPS.size()));
        yield command(
            step.getSimpleName(),
            nodes,
            body -> body instanceof CommandBody.Erase erase && step.isInstance(erase.command()));
      }
      case LEVEL_RAISE ->
          command(
              "RaiseFeatureLevel",
              nodes,
              body -> body instanceof CommandBody.Request request && request.operation() == RAISE);
    };
  }

  /** Mostly the entry that begins the change, and else the one that ends the joint consensus. */
  private static Sign configuration(
      List<NodeProcess> nodes, Predicate<LogEntry> change, Random random) {
    return random.nextInt(3) > 0
        ? new Sign("first entry", new LogWatch(nodes, change))
        : new Sign("last entry", new LogWatch(nodes, change.and(entry -> !entry.isJoint())));
  }

  private static Sign command(String step, List<NodeProcess> nodes, Predicate<CommandBody> wanted) {
    return new Sign(
        step,
        new LogWatch(nodes, entry -> entry.commands().anyMatch(each -> wanted.test(each.body()))));
  }

  private static Sign file(String step, NodeProcess subject, String name) {
    return new Sign(step, node -> node.equals(subject) && Files.exists(node.data().resolve(name)));
  }
}
