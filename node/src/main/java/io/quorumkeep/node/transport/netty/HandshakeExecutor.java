// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs the delegated tasks of a plane's TLS handshakes on one thread, so that new connections do
 * not delay the calls of existing ones.
 *
 * <p>Anybody can begin a handshake, so client addresses take turns. When the queue is full, the
 * address with the most tasks loses its newest connection. An address finishes the handshakes that
 * it has begun first, or in a burst all would time out together.
 *
 * <p>The most expensive task verifies the client's certificate chain. Netty resumes a handshake on
 * its event loop, where BoringSSL signs and exchanges keys. A task precedes each such step, if only
 * that of the {@link HandshakeReadGate}, so the number of steps that wait on the event loop can be
 * limited.
 */
final class HandshakeExecutor implements AutoCloseable {

  static final int MAX_QUEUED = 2_048;

  /** A response waits behind this many resumed handshakes. */
  static final int MAX_RESUMING = 4;

  /** One that waits longer on a busy event loop no longer counts, or handshakes would starve. */
  static final Duration MAX_RESUME_WAIT = Duration.ofMillis(100);

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          new DefaultThreadFactory("handshakes", /* daemon= */ true));

  private final Duration maxResumeWait;

  // Guarded by this. The first address is next.
  private final Map<String, Deque<Task>> byAddress = new LinkedHashMap<>();
  private int queued;
  private int resuming;
  private boolean isDraining;

  private record Task(Channel connection, Runnable work) {}

  HandshakeExecutor(Duration maxResumeWait) {
    this.maxResumeWait = maxResumeWait;
  }

  /** The executor for the tasks of one connection. */
  Executor of(Channel connection) {
    String address = ConnectionTable.callerAt(ProxyProtocol.callerOf(connection).getAddress());
    AtomicBoolean hasBegun = new AtomicBoolean();
    return work -> {
      Task evicted = add(address, new Task(connection, work), hasBegun.getAndSet(true));
      if (evicted != null) {
        var unused = evicted.connection().close();
      }
    };
  }

  /** Returns the task that has lost its place, if any. */
  private synchronized @Nullable Task add(String address, Task task, boolean hasBegun) {
    Deque<Task> tasks = byAddress.computeIfAbsent(address, none -> new ArrayDeque<>());
    if (hasBegun) {
      tasks.addFirst(task);
    } else {
      tasks.addLast(task);
    }
    drainSoon();
    if (queued < MAX_QUEUED) {
      queued++;
      return null;
    }
    var most =
        Collections.max(
            byAddress.entrySet(), Comparator.comparingInt(each -> each.getValue().size()));
    Task evicted = most.getValue().removeLast();
    if (most.getValue().isEmpty()) {
      byAddress.remove(most.getKey());
    }
    return evicted;
  }

  private synchronized void drainSoon() {
    if (!isDraining && !byAddress.isEmpty() && !thread.isShutdown()) {
      isDraining = true;
      thread.execute(this::runNext);
    }
  }

  private void runNext() {
    Task task = next();
    if (task == null) {
      return;
    }
    try {
      if (task.connection().isOpen()) {
        task.work().run();
      }
    } finally {
      releaseAfterResuming(task.connection().eventLoop());
      continueDraining();
    }
  }

  /** Null if there is none, or if enough wait on the event loop. */
  private synchronized @Nullable Task next() {
    String address = byAddress.keySet().stream().findFirst().orElse(null);
    Deque<Task> tasks = byAddress.get(address);
    if (tasks == null || resuming >= MAX_RESUMING) {
      isDraining = false;
      return null;
    }
    Task task = tasks.remove();
    byAddress.remove(address);
    if (!tasks.isEmpty()) {
      byAddress.put(address, tasks);
    }
    queued--;
    resuming++;
    return task;
  }

  private synchronized void continueDraining() {
    isDraining = false;
    drainSoon();
  }

  /** The task has queued its handshake's next step on the loop, so this runs after that. */
  private void releaseAfterResuming(EventLoop loop) {
    AtomicBoolean isReleased = new AtomicBoolean();
    Runnable once =
        () -> {
          if (!isReleased.getAndSet(true)) {
            release();
          }
        };
    try {
      loop.execute(once);
      var unused = thread.schedule(once, maxResumeWait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException stopped) {
      once.run();
    }
  }

  private synchronized void release() {
    resuming--;
    drainSoon();
  }

  @Override
  public synchronized void close() {
    thread.shutdownNow();
  }
}
