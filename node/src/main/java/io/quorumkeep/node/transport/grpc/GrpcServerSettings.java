// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.grpc.ServerStreamTracer;
import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.tls.TlsFiles;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * How the client plane is served.
 *
 * @param address where to listen; port 0 for any that is free
 * @param trustDomain of the SPIFFE ids of clients, such as {@code example.org}
 * @param tls this node's certificate, and the CAs that certify clients
 * @param eventLoops threads that serve connections. One is best on small machines: more of them
 *     take turns on the same work
 * @param maxConnectionAge after which clients are asked to connect again, so that new nodes get
 *     their share and expired certificates go
 * @param grace what calls get to end, when a connection is too old or the server stops
 * @param tracers are told of each call from its first byte on
 * @param refusesBearerTokens whether a call with a token fails, or only causes a warning
 */
public record GrpcServerSettings(
    InetSocketAddress address,
    String trustDomain,
    TlsFiles tls,
    int eventLoops,
    Duration maxConnectionAge,
    Duration grace,
    ApiLimits limits,
    List<ServerStreamTracer.Factory> tracers,
    ProxyProtocol proxies,
    boolean refusesBearerTokens) {
  public static final int DEFAULT_EVENT_LOOPS = 1;
  public static final Duration DEFAULT_CONNECTION_AGE = Duration.ofMinutes(30);
  public static final Duration DEFAULT_GRACE = Duration.ofSeconds(10);

  public GrpcServerSettings {
    if (eventLoops < 1) {
      throw new IllegalArgumentException("eventLoops must be positive, not " + eventLoops);
    }
  }

  /** With the defaults for all that can be left open. */
  public static GrpcServerSettings of(InetSocketAddress address, String trustDomain, TlsFiles tls) {
    return new GrpcServerSettings(
        address,
        trustDomain,
        tls,
        DEFAULT_EVENT_LOOPS,
        DEFAULT_CONNECTION_AGE,
        DEFAULT_GRACE,
        ApiLimits.DEFAULTS,
        List.of(),
        new ProxyProtocol(source -> false),
        /* refusesBearerTokens= */ true);
  }

  /** The same with other limits. */
  public GrpcServerSettings with(ApiLimits others) {
    return new GrpcServerSettings(
        address,
        trustDomain,
        tls,
        eventLoops,
        maxConnectionAge,
        grace,
        others,
        tracers,
        proxies,
        refusesBearerTokens);
  }

  /** The same with other tracers. */
  public GrpcServerSettings with(List<ServerStreamTracer.Factory> others) {
    return new GrpcServerSettings(
        address,
        trustDomain,
        tls,
        eventLoops,
        maxConnectionAge,
        grace,
        limits,
        others,
        proxies,
        refusesBearerTokens);
  }
}
