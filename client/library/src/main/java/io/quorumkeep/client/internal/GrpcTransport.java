// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.Channel;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverRegistry;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** One gRPC channel to all nodes, over mutual TLS. */
public final class GrpcTransport extends Transport {
  /** Nodes up to 0.4 disconnect whoever pings more often than every 30 seconds. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(40);

  private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
  private static final int FLOW_CONTROL_WINDOW_BYTES = 4 << 20;
  private static final NodeListResolverProvider RESOLVER = new NodeListResolverProvider();
  private static final NodeBalancer.Provider BALANCER = new NodeBalancer.Provider();

  private final TlsCredentials credentials;
  private final NodeConnectivity nodes;
  private final NodeSelector selector;
  private final ResetBudget resets = new ResetBudget();
  private final NetworkThreads threads;
  private final ManagedChannel channel;
  private volatile NodeProbe.Listener balancer = () -> {};

  /**
   * Takes ownership of the credentials.
   *
   * @param site whose nodes are preferred; empty for none
   */
  public GrpcTransport(MemberList members, TlsCredentials credentials, String site) {
    FrameLogSuppressor.install();
    NameResolverRegistry.getDefaultRegistry().register(RESOLVER);
    LoadBalancerRegistry.getDefaultRegistry().register(BALANCER);
    SslContext tls = credentials.forGrpc();
    this.credentials = credentials;
    this.nodes = new NodeConnectivity(members.given());
    this.selector = new NodeSelector(members, site);
    this.threads = new NetworkThreads();
    this.channel =
        threads
            .serve(NettyChannelBuilder.forTarget(NodeListResolverProvider.SCHEME + ":///"))
            .setNameResolverArg(NodeListResolverProvider.TRANSPORT, this)
            .addTransportFilter(nodes)
            .sslContext(tls)
            .defaultLoadBalancingPolicy(NodeBalancer.POLICY)
            .directExecutor()
            .disableRetry()
            .proxyDetector(address -> null)
            .keepAliveTime(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .initialFlowControlWindow(FLOW_CONTROL_WINDOW_BYTES)
            .maxInboundMessageSize(MAX_RESPONSE_BYTES)
            .userAgent("quorumkeep-java")
            .build();
    // The former certificate may be revoked next. Calls in flight end on their connections.
    credentials.onRenewal(channel::enterIdle);
  }

  @Override
  Channel channel() {
    return channel;
  }

  @Override
  NodeConnectivity nodes() {
    return nodes;
  }

  NodeSelector selector() {
    return selector;
  }

  /** The channel makes a new balancer whenever it wakes from being idle. */
  void setBalancer(NodeProbe.Listener current) {
    balancer = current;
  }

  @Override
  void probe() {
    selector.enableProbes();
    NodeProbe.startDue(selector, channel, balancer);
  }

  @Override
  boolean mayCancel() {
    return resets.take();
  }

  @Override
  void reconnect() {
    channel.resetConnectBackoff();
  }

  @Override
  public void close() {
    channel.shutdownNow();
    credentials.close();
    try {
      var unused = channel.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    threads.close();
  }
}
