// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** What the script of an aimed run does to the nodes. */
record ScriptCluster(
    SimEnvironment world,
    ScriptClock clock,
    FaultInjector faults,
    CorruptionInjector corruption,
    RestoreDrill drill) {
  List<SimNode> nodes() {
    return world.log().nodes();
  }

  SimNode leader() {
    clock.awaitProgress("a leader", this::hasLeader);
    return Objects.requireNonNull(world.log().leader());
  }

  private boolean hasLeader() {
    SimNode leader = world.log().leader();
    return leader != null && leader.believesToLead();
  }

  List<SimNode> followers() {
    SimNode leader = leader();
    return nodes().stream().filter(node -> node != leader).toList();
  }

  SimNode follower() {
    return followers().get(0);
  }

  /** Waits until every node runs, has its secrets, and has applied all that is committed. */
  void catchUp() {
    clock.awaitProgress(
        "all nodes to catch up", () -> hasLeader() && nodes().stream().allMatch(this::isCaughtUp));
  }

  private boolean isCaughtUp(SimNode node) {
    return node.isUp()
        && !node.isSealed()
        && world.log().countUpTo(node.facts().appliedIndex()) == world.log().size();
  }

  void awaitPublished() {
    clock.awaitProgress("the topic", () -> world.topic().size() == world.truth().lastSequence());
  }

  /** During the steps, these nodes apply each entry so much later than the others. */
  void whileLagging(List<SimNode> slow, int milliseconds, Runnable steps) {
    catchUp();
    world.journal().note(() -> slow + " lag by " + milliseconds + " ms");
    slow.forEach(node -> node.setLag(Duration.ofMillis(milliseconds)));
    steps.run();
    slow.forEach(node -> node.setLag(Duration.ZERO));
  }

  /** The node loses its memory, and nothing of its store. */
  void restart(SimNode node) {
    catchUp();
    node.crash(false);
    catchUp();
  }

  /** A node takes no checkpoint before its state is confirmed, so this may need several tries. */
  void checkpoint(SimNode node) {
    clock.repeatUntil("a checkpoint of " + node, () -> tryCheckpoint(node), () -> clock.pass(50));
  }

  private boolean tryCheckpoint(SimNode node) {
    CompletableFuture<Void> taken = node.checkpoint();
    clock.await("the end of a checkpoint", taken::isDone);
    return !taken.isCompletedExceptionally();
  }

  void backUp() {
    catchUp();
    drill.backUpNow(leader());
  }

  void leapDays(int days) {
    faults.leap(Duration.ofDays(days));
  }
}
