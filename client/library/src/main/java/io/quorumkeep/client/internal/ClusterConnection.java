// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolverRegistry;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.tls.TlsFiles;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One gRPC channel to all nodes of a cluster, and a timer for repeating calls.
 *
 * <p>The channel spreads calls over the nodes that are connected. Its callbacks run on the threads
 * that read from the network. That is safe because they are all our own, and none of them blocks.
 */
public final class ClusterConnection implements AutoCloseable {
  /** Nodes disconnect whoever pings more often than every 30 seconds. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(40);

  private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
  private static final long RECONNECT_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();
  private static final int MAX_ANSWER_BYTES = 32 << 20;
  private static final int FLOW_CONTROL_WINDOW_BYTES = 4 << 20;
  private static final NodeListResolverProvider RESOLVER = new NodeListResolverProvider();
  private static final SiteAwareBalancerProvider BALANCER = new SiteAwareBalancerProvider();

  private final ManagedChannel channel;
  private final NetworkThreads threads;
  private final TlsCredentials credentials;
  private final NodeConnectivity nodes;
  private final int maxAttempts;
  private final Executor callbacks;
  private final ScheduledThreadPoolExecutor timer;
  private final AtomicLong reconnectedAtNanos = new AtomicLong(System.nanoTime());

  private ClusterConnection(
      ManagedChannel channel,
      NetworkThreads threads,
      TlsCredentials credentials,
      NodeConnectivity nodes,
      int maxAttempts,
      Executor callbacks) {
    this.channel = channel;
    this.threads = threads;
    this.credentials = credentials;
    this.nodes = nodes;
    this.maxAttempts = maxAttempts;
    this.callbacks = callbacks;
    this.timer =
        new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("quorumkeep-client-timer"));
  }

  /**
   * Prepares to connect; the first call connects. Throws {@link IllegalArgumentException} for files
   * that cannot be used.
   *
   * @param maxAttempts how often a request is sent, including the first time
   * @param callbacks runs the code of the caller, which may block
   * @param site whose nodes are preferred; empty for none
   */
  public static ClusterConnection open(
      List<NodeAddress> addresses,
      TlsFiles files,
      int maxAttempts,
      Executor callbacks,
      String site) {
    FrameLogSuppressor.install();
    NameResolverRegistry.getDefaultRegistry().register(RESOLVER);
    LoadBalancerRegistry.getDefaultRegistry().register(BALANCER);
    NodeConnectivity nodes = new NodeConnectivity(addresses);
    TlsCredentials credentials = new TlsCredentials(files);
    NetworkThreads threads = new NetworkThreads();
    ManagedChannel channel =
        threads
            .serve(NettyChannelBuilder.forTarget(NodeListResolverProvider.SCHEME + ":///"))
            .setNameResolverArg(NodeListResolverProvider.NODES, addresses)
            .addTransportFilter(nodes)
            .sslContext(credentials.sslContext())
            .defaultLoadBalancingPolicy(
                site.isEmpty()
                    ? SiteAwareBalancerProvider.ROUND_ROBIN
                    : SiteAwareBalancerProvider.POLICY)
            .intercept(site.isEmpty() ? List.of() : List.of(SiteAwarePicker.callingFrom(site)))
            .directExecutor()
            .disableRetry()
            .proxyDetector(address -> null)
            .keepAliveTime(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .initialFlowControlWindow(FLOW_CONTROL_WINDOW_BYTES)
            .maxInboundMessageSize(MAX_ANSWER_BYTES)
            .userAgent("quorumkeep-java")
            .build();
    return new ClusterConnection(channel, threads, credentials, nodes, maxAttempts, callbacks);
  }

  ManagedChannel channel() {
    return channel;
  }

  NodeConnectivity nodes() {
    return nodes;
  }

  int maxAttempts() {
    return maxAttempts;
  }

  /** Sends {@code request} until it is answered, refused or out of time. */
  <Q, A> CompletableFuture<A> call(
      MethodDescriptor<Q, A> method, Q request, String requestId, Duration deadline) {
    return new RetryingCall<>(this, method, request, requestId, deadline).start();
  }

  /** Runs the code of the caller. */
  public Executor callbacks() {
    return callbacks;
  }

  /** How long to wait after {@code attempts} attempts, the last of which failed with this. */
  long backoffNanos(int attempts, Failure last) {
    long asked = last.retryAfter().map(Duration::toNanos).orElse(0L);
    return Math.max(asked, Backoff.DEFAULT.nanosAfter(attempts, ThreadLocalRandom.current()));
  }

  /** Runs a task after a while. Returns false if the connection is closed. */
  boolean later(Runnable task, long nanos) {
    try {
      var unused = timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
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
      channel.resetConnectBackoff();
    }
  }

  /**
   * Cancels all calls and closes the connections. Calls that wait for their next attempt still make
   * it. It fails at once, so that nobody waits forever.
   */
  @Override
  public void close() {
    channel.shutdownNow();
    timer.shutdown();
    credentials.close();
    try {
      var unused = channel.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    threads.close();
  }
}
