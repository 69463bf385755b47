// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.quorumkeep.common.DaemonThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/** Runs blocking calls. Those that run or wait are bounded by number and by request size. */
final class CallQueue implements AutoCloseable {
  static final int MAX_CALLS = 4_096;
  static final int MAX_MIB = 64;

  private final ExecutorService threads;
  private int calls;
  private long bytes;

  CallQueue(String name, int maxRunning) {
    threads = Executors.newFixedThreadPool(maxRunning, DaemonThreads.factory(name));
  }

  /**
   * Returns false if the queue is full. A cancelled call counts until its turn comes.
   *
   * @throws RejectedExecutionException if the queue is closed
   */
  synchronized boolean offer(Runnable call, int size) {
    if (threads.isShutdown()) {
      throw new RejectedExecutionException("closed");
    }
    if (calls == MAX_CALLS || bytes + size > (long) MAX_MIB << 20) {
      return false;
    }
    threads.execute(() -> {
      try {
        call.run();
      } finally {
        release(size);
      }
    });
    calls++;
    bytes += size;
    return true;
  }

  private synchronized void release(int size) {
    calls--;
    bytes -= size;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
