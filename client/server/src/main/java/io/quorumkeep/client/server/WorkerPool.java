// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.server;

import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Pooled threads for blocking work. They refuse a task only if every thread has one and all places
 * to wait are taken. A bounded queue cannot promise that, because it also holds the tasks of idle
 * threads until these wake up.
 */
public final class WorkerPool extends ThreadPoolExecutor {
  private final Semaphore places;

  /** Threads begin when they are needed, and end after a minute without work. */
  public WorkerPool(String name, int threads, int maxWaiting) {
    super(
        threads,
        threads,
        1,
        TimeUnit.MINUTES,
        new LinkedBlockingQueue<>(),
        new DefaultThreadFactory(name, true));
    allowCoreThreadTimeOut(true);
    places = new Semaphore(threads + maxWaiting);
  }

  @Override
  public void execute(Runnable task) {
    if (!places.tryAcquire()) {
      throw new RejectedExecutionException("all workers are busy");
    }
    // The pool refuses only after a shutdown. Then nobody needs the place back.
    super.execute(task);
  }

  @Override
  protected void afterExecute(Runnable task, @Nullable Throwable failure) {
    places.release();
  }
}
