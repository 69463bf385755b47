// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.auth.SpiffeIdExtractor;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.node.transport.netty.ReloadingSslContext;
import io.quorumkeep.node.transport.netty.TlsListener;
import io.quorumkeep.node.transport.trace.CallTracer;
import io.quorumkeep.tls.HandshakeCounts;
import java.util.List;

/** Listens for HTTP over TLS. */
public final class HttpApiServer implements AutoCloseable {

  /** For the first line, and for all headers together. A JWT with many claims must fit. */
  static final int MAX_HEAD_BYTES = 16 << 10;

  private final Dependencies deps;
  private final ReloadingSslContext tls;
  private final HttpConnectionRegistry connections;
  private final TlsListener listener;

  /**
   * What all connections use.
   *
   * @param adapters in the order in which they are asked; the last one gets what no other takes
   */
  public record Dependencies(
      HttpSettings settings,
      List<ProtocolAdapter> adapters,
      ApiGateway gateway,
      CallObserver observer,
      CallTracer tracer,
      TimeSource time) {}

  /**
   * Makes a plane that waits for {@link #start}.
   *
   * @throws IllegalArgumentException if the certificates cannot be used
   */
  public HttpApiServer(Dependencies deps) {
    this.deps = deps;
    this.tls =
        new ReloadingSslContext(
            deps.settings().tls(),
            deps.settings().allowTls12()
                ? ReloadingSslContext.Plane.HTTP_WITH_TLS_12
                : ReloadingSslContext.Plane.HTTP);
    this.connections = new HttpConnectionRegistry(deps);
    HttpSettings settings = deps.settings();
    this.listener =
        new TlsListener(
            new TlsListener.Settings(
                "http",
                settings.address(),
                settings.handshakeTimeout(),
                settings.requestTimeout(),
                settings.proxies()),
            tls,
            connections.table());
  }

  /**
   * Begins to listen.
   *
   * @throws IllegalStateException if the address cannot be bound
   */
  public void start() {
    SpiffeIdExtractor identity = new SpiffeIdExtractor(deps.settings().trustDomain());
    listener.everySecond(connections::updateDate);
    listener.start(channel -> new HttpConnection(channel, connections, identity, tls, deps));
  }

  /** The port it listens on. */
  public int port() {
    return listener.port();
  }

  /** The connections that were made since the start. */
  public HandshakeCounts handshakes() {
    return tls.handshakes();
  }

  /** Takes no more requests, and waits for those in progress as long as one may take. */
  @Override
  public void close() {
    listener.close();
  }
}
