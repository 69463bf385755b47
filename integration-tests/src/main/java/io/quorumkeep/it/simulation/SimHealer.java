// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.cluster.healing.FaultReporter;
import io.quorumkeep.node.cluster.healing.HealDecision;
import io.quorumkeep.node.cluster.healing.ReplicaFault;
import io.quorumkeep.peer.v1.FaultResponse;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Supervises one node: fences it after a fault, and heals it when {@link HealDecision} allows. It
 * also knows whether the node really is corrupt, and so checks each verdict.
 */
final class SimHealer implements HaltPolicy {
  private static final long PAUSE_NANOS = 250_000_000;

  private final SimNode node;
  private final SimEnvironment world;
  private State state = State.HEALTHY;
  private long fencedAtNanos;
  private long fencedAtIndex;
  private long highestAppliedIndex;

  private enum State {
    HEALTHY,
    /** Corrupted, and not detected. A crash or a later write may have undone the change. */
    CORRUPT,
    FENCED,
    /** Emptied, and without a vote until it has caught up. */
    REJOINING
  }

  SimHealer(SimNode node, SimEnvironment world) {
    this.node = node;
    this.world = world;
  }

  void markCorrupt() {
    state = State.CORRUPT;
  }

  boolean isHealthy() {
    return state == State.HEALTHY;
  }

  boolean isCorrupt() {
    return state == State.CORRUPT || state == State.FENCED;
  }

  boolean isFencedFor(Duration time) {
    return state == State.FENCED && world.loop().nowNanos() - fencedAtNanos > time.toNanos();
  }

  boolean isRejoining() {
    return state == State.REJOINING;
  }

  void applied(long index) {
    highestAppliedIndex = Math.max(highestAppliedIndex, index);
    if (state == State.REJOINING && index > fencedAtIndex) {
      state = State.HEALTHY;
      world.journal().note(() -> node + " votes again");
    }
  }

  @Override
  public void halt(String reason, Throwable cause) {
    world.journal().note(() -> node + " halts while " + reason + ": " + cause);
    ReplicaFault fault = ReplicaFault.of(cause, node.now());
    if (!isCorrupt()) {
      world.journal().violated("R8", node + " is sound, but halts while " + reason + ": " + cause);
    } else if (state == State.CORRUPT && fault == null) {
      node.crash(false);
    } else if (state == State.CORRUPT && fault != null) {
      state = State.FENCED;
      fencedAtNanos = world.loop().nowNanos();
      fencedAtIndex = world.log().lastIndex();
      node.fence();
      LogPosition committed = world.log().at(world.log().size() - 1).position();
      askPeers(fault, new FaultReporter(fault, committed));
    }
  }

  private void askPeers(ReplicaFault fault, FaultReporter reporter) {
    List<PeerId> peers = others().map(SimNode::id).toList();
    var unused =
        reporter
            .ask(world.peers().of(node.id(), node.world()), peers)
            .thenAccept(responses -> later(0, () -> decide(fault, reporter, responses)));
  }

  private void decide(
      ReplicaFault fault, FaultReporter reporter, Map<PeerId, FaultResponse> responses) {
    // The daily limit would need an operator, so every heal counts as the first.
    HealDecision decision =
        HealDecision.of(
            new HealDecision.Local(node.id(), fault, Simulation.CLUSTER, List.of(), 1), responses);
    world.journal().note(() -> node + " decides " + decision);
    if (decision.heals() || world.bug() == SeededBug.HEALED_WITHOUT_MAJORITY) {
      heal();
    } else if (decision.action() == HealDecision.Action.PRESERVE) {
      world.journal().violated("R3", node + " waits for an operator, but no entry was lost");
    } else {
      later(PAUSE_NANOS, () -> askPeers(fault, reporter));
    }
  }

  private void heal() {
    long ahead = others().filter(peer -> peer.healer().highestAppliedIndex > fencedAtIndex).count();
    if (2 * ahead <= world.plan().nodes()) {
      world.journal().violated("R3", node + " discards its data before a majority has all of it");
    }
    state = State.REJOINING;
    node.epochStore().lock(0);
    node.startEmpty(others().toList());
  }

  private Stream<SimNode> others() {
    return world.log().nodes().stream().filter(other -> other != node);
  }

  private void later(long nanos, Runnable task) {
    world.loop().after(nanos, node.world(), task);
  }
}
