// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Holds threads of Ratis at one point until the test lets them pass. */
final class Gate implements AutoCloseable {
  private final CountDownLatch reached = new CountDownLatch(1);
  private final CountDownLatch open = new CountDownLatch(1);

  /** Returns early if Ratis interrupts the thread. */
  void pass() {
    reached.countDown();
    try {
      if (!open.await(2 * ScriptedServer.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException("the gate was never opened");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  boolean isReached() {
    return reached.getCount() == 0;
  }

  void open() {
    open.countDown();
  }

  @Override
  public void close() {
    open();
  }
}
