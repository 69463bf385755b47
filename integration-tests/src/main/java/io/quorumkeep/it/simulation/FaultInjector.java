// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.it.simulation.EventLoop.Scope;
import java.time.Duration;
import java.util.List;

/** Injects, from time to time, a fault that is not tied to a single message. */
final class FaultInjector {
  static final List<Fault> KINDS =
      List.of(
          Fault.CRASH,
          Fault.RESTART,
          Fault.DISK_FULL,
          Fault.LEADER_CHANGE,
          Fault.LEADER_STALLS,
          Fault.CPU_THROTTLED,
          Fault.SNAPSHOT_INSTALLED,
          Fault.CLOCK_JUMP,
          Fault.TOPIC_REFUSES);
  private static final long YEAR_SECONDS = 31_557_600;
  private static final List<Long> JUMPS_SECONDS = List.of(9L, 60L, 3_600L, 86_400L, 200_000L);

  /** How wrong the clocks of a majority may be at any time. */
  static final Duration OFF_AT_MOST = Duration.ofSeconds(1);

  private static final long MILLISECOND = 1_000_000;
  private static final Duration BETWEEN_STALLS = Duration.ofSeconds(20);

  /** A heal needs all other nodes of three at once, which constant crashes would never allow. */
  private static final Duration FAULTS_WHILE_FENCED = Duration.ofSeconds(1);

  private final SimEnvironment world;
  private final List<SimNode> nodes;
  private final SeededRandom random;
  private final Scope life = new Scope();
  private long nextStallNanos;
  private boolean hasThrottled;

  FaultInjector(SimEnvironment world, List<SimNode> nodes, SeededRandom random) {
    this.world = world;
    this.nodes = nodes;
    this.random = random;
  }

  void start() {
    strikeLater();
    checkpointLater();
    leapLater();
  }

  /**
   * Nothing goes wrong any more: all clocks are right, and time passes once more. The last leader
   * may be of no use, which is for the nodes to find out.
   */
  void end() {
    if (world.journal().isEnabled(Fault.LEADER_STALLS)) {
      world.log().stall();
    }
    world.journal().heal();
    nodes.forEach(node -> node.setClock(0));
    if (random.chance(700)) {
      leap(Duration.ofDays(random.between(1, 40)));
    }
  }

  private void leapLater() {
    long usual = world.plan().leapNanos();
    world
        .loop()
        .after(
            random.between(usual / 4, usual * 2),
            life,
            () -> {
              if (!world.journal().isHealed()) {
                leap(
                    switch (random.below(4)) {
                      case 0 -> Duration.ofMinutes(random.between(1, 60));
                      case 1 -> Duration.ofDays(random.between(1, 10));
                      default -> Duration.ofHours(random.between(1, 24));
                    });
                leapLater();
              }
            });
  }

  void leap(Duration by) {
    world.journal().note(() -> "the calendar leaps by " + by);
    world.calendar().leap(by);
  }

  private void strikeLater() {
    long usual = world.plan().nemesisNanos();
    world.loop().after(random.between(usual / 4, usual * 2), life, this::strike);
  }

  private void strike() {
    List<Fault> enabled = KINDS.stream().filter(world.journal()::isEnabled).toList();
    if (!enabled.isEmpty()) {
      Fault fault = random.pick(enabled);
      SimNode node = random.pick(nodes);
      if (nodes.stream().anyMatch(each -> each.healer().isFencedFor(FAULTS_WHILE_FENCED))) {
        nodes.forEach(each -> each.setClock(0));
      } else {
        inject(fault, node);
      }
      strikeLater();
    }
  }

  /** Does nothing if the fault is not possible now. */
  void inject(Fault fault, SimNode node) {
    if (happens(fault, node)) {
      world.journal().injected(fault);
    }
  }

  private boolean happens(Fault fault, SimNode node) {
    switch (fault) {
      case LEADER_CHANGE -> world.log().elect();
      case LEADER_STALLS -> {
        return stallNowAndThen();
      }
      case CPU_THROTTLED -> {
        return throttleOnce();
      }
      case CLOCK_JUMP -> {
        long jump = mostOff(node);
        node.setClock(random.chance(300) ? 0 : random.chance(500) ? jump : -jump);
      }
      case TOPIC_REFUSES -> {
        return world.topic().refuse(random.between(100 * MILLISECOND, 2_000 * MILLISECOND));
      }
      case SNAPSHOT_INSTALLED -> {
        SimNode other = random.pick(nodes);
        return node.isUp() && node.install(other);
      }
      default -> {
        return node.isUp() && ends(fault, node);
      }
    }
    return true;
  }

  /** Nodes need seconds to notice, so no work would ever be done if it happened all the time. */
  private boolean stallNowAndThen() {
    long now = world.loop().nowNanos();
    if (now < nextStallNanos) {
      return false;
    }
    nextStallNanos = now + BETWEEN_STALLS.toNanos();
    world.log().stall();
    return true;
  }

  /** Long enough for nodes to notice, and to pace their batches while other faults strike. */
  private boolean throttleOnce() {
    if (hasThrottled) {
      return false;
    }
    hasThrottled = true;
    int periods = random.between(20, 50);
    for (SimNode node : nodes) {
      if (random.chance(800)) {
        node.cpuQuota().throttle(world.loop().nowNanos(), periods);
      }
    }
    return true;
  }

  /** Only the same minority of nodes ever has a clock that is quite wrong. */
  private long mostOff(SimNode node) {
    if (nodes.indexOf(node) >= (nodes.size() - 1) / 2) {
      return OFF_AT_MOST.toSeconds();
    }
    return random.chance(200) ? random.between(1, 10) * YEAR_SECONDS : random.pick(JUMPS_SECONDS);
  }

  private boolean ends(Fault fault, SimNode node) {
    switch (fault) {
      case CRASH -> node.crash(random.chance(600));
      case RESTART -> node.restart();
      default -> node.store().failNextCommit();
    }
    return true;
  }

  private void checkpointLater() {
    world
        .loop()
        .after(
            random.between(20 * MILLISECOND, 400 * MILLISECOND),
            life,
            () -> {
              SimNode node = random.pick(nodes);
              if (node.isUp()) {
                var unused = node.checkpoint();
              }
              if (!world.journal().isHealed()) {
                checkpointLater();
              }
            });
  }
}
