// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.internal.ThreadExecutorMap;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the delegated tasks of a plane's TLS handshakes on one thread, so that new connections do
 * not delay the calls of existing ones.
 *
 * <p>The most expensive task verifies the client's certificate chain. Netty resumes a handshake on
 * its event loop, where BoringSSL signs and exchanges keys. An earlier task precedes that step too,
 * so the number of such steps that wait on the event loops can be limited.
 */
final class HandshakeExecutor implements Executor, AutoCloseable {
  /** Netty closes a connection whose task is rejected. */
  static final int MAX_QUEUED = 2_048;

  static final int MAX_RESUMING = 32;

  private final Semaphore resuming = new Semaphore(MAX_RESUMING);
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_QUEUED),
          new DefaultThreadFactory("handshakes", /* daemon= */ true));

  /** Must be called on the connection's event loop. */
  @Override
  public void execute(Runnable task) {
    EventExecutor loop = Objects.requireNonNull(ThreadExecutorMap.currentExecutor());
    thread.execute(() -> run(task, loop));
  }

  private void run(Runnable task, EventExecutor loop) {
    try {
      resuming.acquire();
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
      return;
    }
    try {
      task.run();
    } finally {
      releaseAfterResuming(loop);
    }
  }

  /** The task has queued its handshake's next step on the loop, so this runs after that. */
  private void releaseAfterResuming(EventExecutor loop) {
    try {
      loop.execute(resuming::release);
    } catch (RejectedExecutionException stopped) {
      resuming.release();
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
