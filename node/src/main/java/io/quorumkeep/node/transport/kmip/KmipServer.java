// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.commit.PayloadBudget;
import io.quorumkeep.node.transport.kmip.operations.KmipSession;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.node.transport.netty.ConnectionTable;
import io.quorumkeep.node.transport.netty.ReloadingSslContext;
import io.quorumkeep.node.transport.netty.TlsListener;
import io.quorumkeep.tls.HandshakeCounts;

/** Listens for KMIP over mTLS. */
public final class KmipServer implements AutoCloseable {
  private final Shared shared;
  private final TlsListener listener;

  /**
   * What all connections use.
   *
   * @param memory for requests and responses, shared fairly among principals
   */
  record Shared(
      KmipSettings settings,
      ApiGateway gateway,
      CallObserver observer,
      TimeSource time,
      ReloadingSslContext tls,
      ConnectionTable connections,
      PayloadBudget memory,
      ExpiryWarnings expiries) {}

  /**
   * Makes a plane that waits for {@link #start}.
   *
   * @throws IllegalArgumentException if the certificates cannot be used
   */
  public KmipServer(
      KmipSettings settings, ApiGateway gateway, CallObserver observer, TimeSource time) {
    ReloadingSslContext tls =
        new ReloadingSslContext(
            settings.tls(),
            settings.allowTls12()
                ? ReloadingSslContext.Plane.KMIP_WITH_TLS_12
                : ReloadingSslContext.Plane.KMIP);
    ConnectionTable connections = new ConnectionTable(settings.maxConnections(), observer);
    this.shared =
        new Shared(
            settings,
            gateway,
            observer,
            time,
            tls,
            connections,
            new PayloadBudget(),
            new ExpiryWarnings(observer, time));
    this.listener =
        new TlsListener(
            new TlsListener.Settings(
                KmipSession.FRONT,
                settings.address(),
                settings.handshakeTimeout(),
                settings.requestTimeout(),
                settings.proxies()),
            tls,
            connections);
  }

  /** As {@link TlsListener#start}. */
  public void start() {
    listener.start(channel -> new KmipConnection(channel, shared));
  }

  public int port() {
    return listener.port();
  }

  /** The connections that were made since the start. */
  public HandshakeCounts handshakes() {
    return shared.tls().handshakes();
  }

  @Override
  public void close() {
    listener.close();
  }
}
