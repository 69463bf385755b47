// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.formation;

import io.quorumkeep.node.runtime.time.Loop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.commit.NodeCommands;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the client plane when the node has caught up with the others. Clients find no connection
 * before that, and go to another node at once, instead of waiting here.
 *
 * <p>While nobody leads, it opens all the same: people must be able to enter shares then.
 */
public final class Opening {
  private static final Logger LOG = LoggerFactory.getLogger(Opening.class);
  private static final Duration LOOK = Duration.ofMillis(100);
  private static final int LOOKS_WITHOUT_LEADER = 30;

  private final Runnable openPlane;
  private final ReplicatedLog log;
  private final NodeCommands commands;
  private final Scheduler scheduler;
  private final Loop leaders;
  private final Loop barriers;
  private int looksWithoutLeader;
  private volatile boolean open;

  public Opening(
      Runnable openPlane, ReplicatedLog log, NodeCommands commands, Scheduler scheduler) {
    this.openPlane = openPlane;
    this.log = log;
    this.commands = commands;
    this.scheduler = scheduler;
    this.leaders = new Loop(scheduler, LOOK);
    this.barriers = new Loop(scheduler, LOOK);
  }

  /** Begins to look whether the node has caught up. */
  public void start() {
    leaders.start(this::look);
    barriers.start(this::askForBarrier);
  }

  /** Why the client plane is not open yet; empty if it is. */
  public String problem() {
    return open ? "" : "this node is catching up with the others before it accepts requests";
  }

  private void askForBarrier() {
    barriers.await(
        commands.barrier().thenRun(() -> scheduler.execute(this::open)),
        failure -> LOG.debug("this node has not caught up yet", failure));
  }

  private void look() {
    looksWithoutLeader = log.status().leader() == null ? looksWithoutLeader + 1 : 0;
    if (looksWithoutLeader > LOOKS_WITHOUT_LEADER) {
      open();
    }
  }

  private void open() {
    if (!open) {
      leaders.stop();
      barriers.stop();
      openPlane.run();
      open = true;
    }
  }
}
