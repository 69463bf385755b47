// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.Message;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.quorumkeep.client.CallInterceptor;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.common.TraceHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One channel to all nodes of a cluster, and a timer for repeating calls.
 *
 * <p>The channel spreads calls over the nodes that are connected. Its callbacks run on the threads
 * that read from the network. That is safe because none of them blocks.
 */
public final class ClusterConnection implements AutoCloseable {
  private static final int DEFAULT_ATTEMPTS = 16;
  private static final long RECONNECT_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  private static final Metadata.Key<String> TRACEPARENT = InterceptedCall.key(TraceHeaders.PARENT);

  private final Transport transport;

  private final @Nullable Coalescing coalescing;
  private final OptionalInt maxAttempts;
  private final Executor callbacks;
  private final List<CallInterceptor> interceptors;
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("quorumkeep-client-timer"));
  private final AtomicLong reconnectedAtNanos = new AtomicLong(System.nanoTime());

  /**
   * Takes ownership of a transport. The first call connects.
   *
   * @param maxAttempts how often a request is sent, including the first time; empty for the default
   * @param callbacks runs the code of the caller, which may block
   */
  public ClusterConnection(
      Transport transport,
      OptionalInt maxAttempts,
      Executor callbacks,
      List<CallInterceptor> interceptors,
      boolean coalesces) {
    this.transport = transport;
    this.maxAttempts = maxAttempts;
    this.callbacks = callbacks;
    this.interceptors = List.copyOf(interceptors);
    this.coalescing = coalesces ? new Coalescing(this) : null;
    timer.setRemoveOnCancelPolicy(true);
  }

  /** For calls that are neither retried nor shown to interceptors. */
  Channel channel() {
    return transport.channel();
  }

  NodeConnectivity nodes() {
    return transport.nodes();
  }

  /**
   * Whether a call may make another attempt. By default, it waits for a leader until its deadline.
   */
  boolean allowsAttempt(int made, Route route) {
    return made < maxAttempts.orElse(DEFAULT_ATTEMPTS + route.refusalsWithoutLeader());
  }

  /** Sends {@code request} until it is answered, refused or out of time. */
  <Q, A> CompletableFuture<A> call(
      MethodDescriptor<Q, A> method, Q request, String requestId, Duration deadline) {
    return call(method, request, requestId, deadline, new Route(method));
  }

  /** The same for one round of a batch, which avoids the nodes of the earlier rounds. */
  <Q, A> CompletableFuture<A> call(
      MethodDescriptor<Q, A> method, Q request, String requestId, Duration deadline, Route route) {
    return start(method, requestId, deadline, route, headers -> alone(method, request, headers));
  }

  /**
   * As {@link #call}, but it may share a batch with concurrent calls. A batch can carry the trace
   * of each call, but no other header.
   *
   * @param requestId must be unique for a computation, because those with one ID share a record
   */
  <Q extends Message, A> CompletableFuture<A> callCoalesced(
      MethodDescriptor<Q, A> method, Q request, String requestId, Duration deadline) {
    if (coalescing == null) {
      return call(method, request, requestId, deadline);
    }
    return start(
        method,
        requestId,
        deadline,
        new Route(),
        headers -> {
          UnarySender<Q, A> alone = alone(method, request, headers);
          String traceparent = Objects.requireNonNullElse(headers.get(TRACEPARENT), "");
          return headers.keys().size() == (traceparent.isEmpty() ? 0 : 1)
                  && !traceparent.contains(",")
              ? coalescing.around(alone, traceparent)
              : alone;
        });
  }

  private <Q, A> UnarySender<Q, A> alone(
      MethodDescriptor<Q, A> method, Q request, Metadata headers) {
    return new UnarySender<>(InterceptedCall.attach(headers, channel()), method, request);
  }

  private <A> CompletableFuture<A> start(
      MethodDescriptor<?, A> method,
      String requestId,
      Duration deadline,
      Route route,
      Function<Metadata, Attempt.Sender<A>> sender) {
    Function<Metadata, CompletableFuture<A>> start =
        headers ->
            new RetryingCall<>(this, sender.apply(headers), requestId, deadline, route).start();
    // The envelope cache checks its leases several times a second, which would flood the traces.
    return interceptors.isEmpty() || "CheckLeases".equals(method.getBareMethodName())
        ? start.apply(new Metadata())
        : new InterceptedCall(method.getFullMethodName(), requestId).run(interceptors, start);
  }

  /** Runs tasks at once, in the context that this thread has now for the interceptors. */
  Executor captureContext() {
    Executor all = Runnable::run;
    for (CallInterceptor interceptor : interceptors) {
      Executor outer = all;
      Executor inner = interceptor.captureContext();
      all = task -> outer.execute(() -> inner.execute(task));
    }
    return all;
  }

  /** Runs the code of the caller. */
  public Executor callbacks() {
    return callbacks;
  }

  /**
   * Notes the failure of an attempt or of one of its items, and says how long to wait. The delay
   * that a faulty node asks for does not apply to the others.
   */
  long backOff(Route.Leg leg, Failure failure) {
    long asked = leg.failed(failure) ? 0 : failure.retryAfter().map(Duration::toNanos).orElse(0L);
    return Math.max(asked, Backoff.DEFAULT.nanosAfter(leg.number(), ThreadLocalRandom.current()));
  }

  /** Runs a task after a while. Returns false if the connection is closed. */
  boolean later(Runnable task, long nanos) {
    return schedule(task, nanos) != null;
  }

  /** As {@link #later}, for a task that may be cancelled. Null if the connection is closed. */
  @Nullable Future<?> schedule(Runnable task, long nanos) {
    try {
      return timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      return null;
    }
  }

  /**
   * Makes the channel reconnect to lost nodes now. By itself it waits longer and longer, up to two
   * minutes, and would not notice in time that a cluster is back.
   */
  void noteUnavailable(QuorumkeepException failure) {
    if (failure.code() != ErrorCode.UNAVAILABLE) {
      return;
    }
    long now = System.nanoTime();
    long last = reconnectedAtNanos.get();
    if (now - last >= RECONNECT_INTERVAL_NANOS && reconnectedAtNanos.compareAndSet(last, now)) {
      transport.reconnect();
    }
  }

  /**
   * Cancels all calls and closes the connections. Calls that wait for their next attempt still make
   * it. It fails at once, so that nobody waits forever.
   */
  @Override
  public void close() {
    timer.shutdown();
    transport.close();
  }

  void probe() {
    transport.probe();
  }

  boolean mayReset() {
    return transport.mayCancel();
  }
}
