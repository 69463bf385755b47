// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.Codec;
import io.grpc.CompressorRegistry;
import io.grpc.DecompressorRegistry;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.protobuf.services.HealthStatusManager;
import io.quorumkeep.node.api.auth.SpiffeIdExtractor;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.node.transport.netty.EventLoops;
import io.quorumkeep.node.transport.netty.ReloadingSslContext;
import io.quorumkeep.node.transport.netty.ZeroizingAllocator;
import io.quorumkeep.tls.HandshakeCounts;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import io.quorumkeep.v1.CryptoServiceGrpc;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client plane of a node: gRPC over TLS 1.3 with certificates on both sides, and nothing else.
 *
 * <p>Calls run on the threads of the connections (a direct executor), which halves what a call
 * costs; so nothing here may block, and answers come from the threads of those who have them.
 * Messages are never compressed: secrets and text of the caller's choosing must not share a
 * compressor, and nobody can send a small message that unpacks to a large one.
 *
 * <p>The health service ({@code grpc.health.v1}) and reflection are served too, to those with an
 * identity.
 */
public final class GrpcServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(GrpcServer.class);
  private static final int FLOW_CONTROL_WINDOW = 4 << 20;

  private final GrpcServerSettings settings;
  private final HealthStatusManager health = new HealthStatusManager();
  private final List<String> serviceNames = new ArrayList<>();
  private final AtomicBoolean isStopping = new AtomicBoolean();

  private final ConnectionFilter gate;
  private final ReloadingSslContext tls;
  private final EventLoops loops;
  private final Server server;

  /**
   * Makes a server that waits for {@link #start}.
   *
   * @param services as {@link GrpcServices} makes them
   * @throws GrpcServerException if the certificates cannot be used
   * @throws IllegalArgumentException if a service has a method without a permission
   */
  public GrpcServer(
      GrpcServerSettings settings, List<ServerServiceDefinition> services, CallObserver observer) {
    this.settings = settings;
    ApiLimits limits = settings.limits();
    SpiffeIdExtractor identity = new SpiffeIdExtractor(settings.trustDomain());
    for (ServerServiceDefinition service : services) {
      service.getMethods().forEach(method -> requirePermission(method.getMethodDescriptor()));
      serviceNames.add(service.getServiceDescriptor().getName());
    }
    this.tls = tls(settings.tls());
    this.gate = new ConnectionFilter(identity, tls, limits, observer);
    this.loops = EventLoops.start("api", settings.eventLoops());
    NettyServerBuilder builder = transport();
    BearerTokenCheck tokens = new BearerTokenCheck(settings.refusesBearerTokens());
    settings.tracers().forEach(builder::addStreamTracerFactory);
    for (ServerServiceDefinition service : services) {
      boolean isCrypto =
          service.getServiceDescriptor().getName().equals(CryptoServiceGrpc.SERVICE_NAME);
      int maxBytes = isCrypto ? limits.maxCryptoRequestBytes() : limits.maxMessageBytes();
      builder.addService(InterceptedService.around(service, maxBytes, observer, tokens));
    }
    List<ServerServiceDefinition> standard = new ArrayList<>(ReflectionServices.all());
    standard.add(health.getHealthService().bindService());
    for (ServerServiceDefinition service : standard) {
      builder.addService(
          InterceptedService.around(service, limits.maxMessageBytes(), observer, tokens));
    }
    this.server = builder.fallbackHandlerRegistry(new UnknownMethodHandler(observer)).build();
    setServing(false);
  }

  /** Throws if the schema names no permission for a method. */
  private static void requirePermission(io.grpc.MethodDescriptor<?, ?> method) {
    var unused = OperationRegistry.permissionsOf(GrpcServices.schema(method));
  }

  private NettyServerBuilder transport() {
    ApiLimits limits = settings.limits();
    return NettyServerBuilder.forAddress(
            settings.address(),
            InternalNettyServerCredentials.create(
                new TlsNegotiator(tls, settings.proxies(), limits.handshakeTimeout())))
        .directExecutor()
        .channelType(loops.channelType())
        .bossEventLoopGroup(loops.group())
        .workerEventLoopGroup(loops.group())
        .withOption(ChannelOption.RECVBUF_ALLOCATOR, EventLoops.acceptInTurns())
        .withChildOption(ChannelOption.ALLOCATOR, new ZeroizingAllocator())
        .withChildOption(ChannelOption.RECVBUF_ALLOCATOR, EventLoops.readInTurns())
        .flowControlWindow(FLOW_CONTROL_WINDOW)
        // Somewhat more than any service takes, to answer with a reason rather than to cut off.
        .maxInboundMessageSize(limits.maxCryptoRequestBytes() + limits.maxMessageBytes())
        .maxInboundMetadataSize(limits.maxMetadataBytes())
        .maxConcurrentCallsPerConnection(limits.maxCallsPerConnection())
        .maxRstFramesPerWindow(
            limits.maxResetsPerWindow(), Math.toIntExact(limits.resetWindow().toSeconds()))
        .permitKeepAliveTime(limits.keepAlive().toMillis(), TimeUnit.MILLISECONDS)
        .permitKeepAliveWithoutCalls(true)
        .handshakeTimeout(limits.handshakeTimeout().toMillis(), TimeUnit.MILLISECONDS)
        .maxConnectionAge(settings.maxConnectionAge().toMillis(), TimeUnit.MILLISECONDS)
        .maxConnectionAgeGrace(settings.grace().toMillis(), TimeUnit.MILLISECONDS)
        .compressorRegistry(CompressorRegistry.newEmptyInstance())
        .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false))
        .addTransportFilter(gate);
  }

  private static ReloadingSslContext tls(TlsFiles files) {
    try {
      return new ReloadingSslContext(files, ReloadingSslContext.Plane.GRPC);
    } catch (IllegalArgumentException e) {
      throw new GrpcServerException(
          "cannot use the certificates of the client plane: " + e.getMessage(), e);
    }
  }

  /**
   * Begins to listen. Health says NOT_SERVING until {@link #setServing}.
   *
   * @throws GrpcServerException if the address cannot be bound
   */
  public void start() {
    try {
      server.start();
    } catch (IOException e) {
      release();
      throw new GrpcServerException("cannot listen on " + settings.address(), e);
    }
    log.info("client plane is listening on port {}", port());
  }

  /** The port it listens on. */
  public int port() {
    return server.getPort();
  }

  /** Who this node is for clients that connect now. */
  public TlsIdentity identity() {
    return tls.identity();
  }

  /** Ends the connections of these callers, within a second. */
  public void disconnectIf(Predicate<Origin> condition) {
    gate.disconnectIf(condition);
  }

  /** The connections that were made since the start. */
  public HandshakeCounts handshakes() {
    return tls.handshakes();
  }

  /** Connections that are open now. */
  public int connections() {
    return gate.total();
  }

  /** What the health service says of the node and of each service. */
  public void setServing(boolean serving) {
    ServingStatus status = serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
    serviceNames.forEach(name -> health.setStatus(name, status));
  }

  /** The health service says NOT_SERVING under all names, for good. May be called twice. */
  public void stopServing() {
    // gRPC logs a warning with a stack trace if it is told again.
    if (isStopping.compareAndSet(false, true)) {
      health.enterTerminalState();
    }
  }

  /** Says under a further name of the health service whether clients should choose this node. */
  public void setPreferred(String name, boolean preferred) {
    health.setStatus(name, preferred ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
  }

  /**
   * Stops: says so to the health service and to every connection, waits for the calls in flight as
   * long as the grace lasts, and cuts off the rest. May be called twice.
   */
  @Override
  public void close() {
    close(settings.grace());
  }

  /** As {@link #close()}, with another grace period. */
  public void close(Duration grace) {
    stopServing();
    server.shutdown();
    try {
      if (!server.awaitTermination(grace.toMillis(), TimeUnit.MILLISECONDS)) {
        log.warn("calls did not finish within {}; canceling them", grace);
        server.shutdownNow();
        server.awaitTermination(grace.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      server.shutdownNow();
      Thread.currentThread().interrupt();
    } finally {
      release();
    }
  }

  private void release() {
    tls.close();
    var unused = loops.group().shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
