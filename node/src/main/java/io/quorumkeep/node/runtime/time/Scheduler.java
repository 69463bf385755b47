// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Runs tasks one after the other on one thread, now or later. In the simulation, all nodes share
 * one.
 */
public interface Scheduler extends Executor {

  void after(Duration delay, Runnable task);
}
