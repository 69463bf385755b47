// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.formation;

import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the client plane when the node has caught up with the others. Clients find no connection
 * before that, and go to another node at once, instead of waiting here.
 *
 * <p>While nobody leads, it opens all the same: people must be able to enter shares then.
 *
 * <p>If a port cannot be opened, the node halts. It would otherwise never become ready, and still
 * pass its liveness probe.
 */
public final class StartupGate {
  private static final Logger LOG = LoggerFactory.getLogger(StartupGate.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int POLLS_WITHOUT_LEADER = 30;

  private final Runnable openPlane;
  private final ReplicatedLog log;
  private final InternalCommands commands;
  private final Scheduler scheduler;
  private final HaltPolicy halt;
  private final PollingLoop leaders;
  private final PollingLoop barriers;
  private int pollsWithoutLeader;
  private volatile boolean open;

  public StartupGate(
      Runnable openPlane,
      ReplicatedLog log,
      InternalCommands commands,
      Scheduler scheduler,
      HaltPolicy halt) {
    this.openPlane = openPlane;
    this.log = log;
    this.commands = commands;
    this.scheduler = scheduler;
    this.halt = halt;
    this.leaders = new PollingLoop(scheduler, POLL_INTERVAL);
    this.barriers = new PollingLoop(scheduler, POLL_INTERVAL);
  }

  /** Begins to look whether the node has caught up. */
  public void start() {
    leaders.start(this::poll);
    barriers.start(this::askForBarrier);
  }

  /** Why the client plane is not open yet; empty if it is. */
  public Optional<String> problem() {
    return open
        ? Optional.empty()
        : Optional.of("this node is catching up with the others before it accepts requests");
  }

  private void askForBarrier() {
    barriers.await(
        commands.barrier().thenRun(() -> scheduler.execute(this::open)),
        failure -> LOG.debug("this node has not caught up yet", failure));
  }

  private void poll() {
    pollsWithoutLeader = log.status().leader() == null ? pollsWithoutLeader + 1 : 0;
    if (pollsWithoutLeader > POLLS_WITHOUT_LEADER) {
      open();
    }
  }

  private void open() {
    if (leaders.isStopped()) {
      return;
    }
    leaders.stop();
    barriers.stop();
    try {
      openPlane.run();
      open = true;
    } catch (RuntimeException | Error e) {
      halt.halt("opening the ports for clients", e);
    }
  }
}
