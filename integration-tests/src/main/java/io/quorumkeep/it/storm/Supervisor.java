// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.raft.HaltPolicy;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Keeps one node running, as systemd or the kubelet would. It never touches the node's data. */
final class Supervisor {
  private final NodeProcess node;
  private final Consumer<String> log;
  private final Lock lock = new ReentrantLock();
  private volatile boolean enabled;
  private volatile boolean mayFail;

  Supervisor(NodeProcess node, Consumer<String> log) {
    this.node = node;
    this.log = log;
  }

  /** Keeps the supervisor and other faults away from the node while the action runs. */
  <T> T exclusively(Supplier<T> action) {
    lock.lock();
    try {
      poll();
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  void start() {
    node.start();
    enabled = true;
  }

  /** Kills the node, which stays down until {@link #start}. Returns whether it was running. */
  boolean kill() {
    enabled = false;
    boolean running = node.isAlive();
    if (running) {
      node.kill();
    }
    return running;
  }

  boolean isEnabled() {
    return enabled;
  }

  /** Sets whether the node has a reason to exit with any status, such as a full disk at startup. */
  void mayFail(boolean value) {
    mayFail = value;
  }

  /** Restarts the node if it has halted, and throws if it has exited in any other way. */
  void poll() {
    if (!lock.tryLock()) {
      return;
    }
    try {
      if (enabled && !node.isAlive()) {
        int status = node.awaitExit(Duration.ZERO);
        String exit = node + " exited with status " + status;
        if (status != HaltPolicy.EXIT_STATUS && !mayFail) {
          throw new IllegalStateException(exit + ":\n" + node.lastOutput());
        }
        log.accept(exit + (mayFail ? "" : " by itself") + "; restarting it");
        node.start();
      }
    } finally {
      lock.unlock();
    }
  }
}
