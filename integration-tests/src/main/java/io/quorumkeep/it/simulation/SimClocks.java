// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.commit.LogClock;
import io.quorumkeep.node.time.Scheduler;
import io.quorumkeep.node.time.Time;
import io.quorumkeep.node.upkeep.LeaderFitness;
import io.quorumkeep.node.upkeep.MemberClocks;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The wall clock of a node, and what the others say of it.
 *
 * <p>Clocks are compared without the leaps of the calendar. Those are no jumps of clocks: they
 * stand for long times that the run leaves out.
 */
final class SimClocks implements LogClock {
  /** How far the clocks of two nodes may be apart and still agree. */
  static final Duration BOUND = Duration.ofSeconds(10);

  private final SimNode node;
  private final World world;
  private final MemberClocks clocks;

  SimClocks(SimNode node, World world, Scheduler scheduler) {
    this.node = node;
    this.world = world;
    List<PeerId> others =
        world.plan().members().stream().filter(member -> !member.equals(node.id())).toList();
    this.clocks = new MemberClocks(() -> others, BOUND, scheduler, new WithoutLeaps());
  }

  void start(PeerChannel peers) {
    clocks.start(peers);
  }

  void stop() {
    clocks.stop();
  }

  /** Why the clock of this node may keep it from leading. */
  LeaderFitness.Concern concern() {
    return new LeaderFitness.Concern("clock", clocks::reasonNotToLead);
  }

  /** Answers another node. */
  ByteString read() {
    return clocks.read();
  }

  @Override
  public @Nullable Instant stamp() {
    if (world.bug() == SeededBug.TIME_NOT_AGREED) {
      return node.now();
    }
    return clocks.stamp() == null ? null : node.now();
  }

  private final class WithoutLeaps implements Time {
    @Override
    public Instant now() {
      return node.now().minus(world.calendar().leapt());
    }

    @Override
    public long nanos() {
      return world.loop().nowNanos();
    }
  }
}
