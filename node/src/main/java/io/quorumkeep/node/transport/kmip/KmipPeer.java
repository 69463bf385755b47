// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.api.auth.ClientCaBinding;
import io.quorumkeep.node.api.auth.SpiffeIdExtractor;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.transport.kmip.operations.KmipSession;
import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.netty.ProxyProtocol;
import io.quorumkeep.node.transport.netty.SourceAddresses;
import io.quorumkeep.tls.TlsIdentity;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Objects;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The other end of a connection, found once after its handshake. */
final class KmipPeer {
  private static final Logger LOG = LoggerFactory.getLogger(KmipPeer.class);

  private final KmipServer.Shared shared;
  private final ClientCaBinding cas;
  private final CallerIdentity identity;
  private final Instant expiry;
  private final Instant warningsBegin;
  private final KmipSession session;
  private TlsIdentity confirmedWith;

  private KmipPeer(SocketChannel channel, KmipServer.Shared shared) {
    KmipSettings settings = shared.settings();
    SSLSession tls = channel.pipeline().get(SslHandler.class).engine().getSession();
    String keyExchange = shared.tls().established(tls).label();
    this.shared = shared;
    this.confirmedWith = shared.tls().identity();
    this.cas = new ClientCaBinding(() -> shared.tls().identity().authorities());
    this.identity = new SpiffeIdExtractor(settings.trustDomain()).of(tls, cas);
    this.expiry = Objects.requireNonNull(Objects.requireNonNull(identity.login()).end());
    this.warningsBegin = ExpiryWarnings.beginOf(notBefore(tls), expiry);
    this.session =
        new KmipSession(
            new Origin(
                identity.principal(),
                SourceAddresses.of(ProxyProtocol.callerOf(channel)),
                KmipSession.FRONT,
                keyExchange,
                identity.login()),
            KmipSession.namespaceOf(identity.principal()),
            shared.gateway(),
            settings.requestTimeout(),
            settings.opaqueEncryption(),
            shared.time(),
            channel.eventLoop(),
            shared.observer());
  }

  /**
   * Reads the certificate, which TLS has verified.
   *
   * @throws KmipException if it names no KMIP client
   */
  static KmipPeer of(SocketChannel channel, KmipServer.Shared shared) {
    try {
      return new KmipPeer(channel, shared);
    } catch (AuthenticationException | KmipException e) {
      LOG.warn(
          "refusing the KMIP client at {}: {}", ProxyProtocol.callerOf(channel), e.getMessage());
      throw ResultReason.AUTHENTICATION_NOT_SUCCESSFUL.because(String.valueOf(e.getMessage()));
    }
  }

  private static Instant notBefore(SSLSession tls) {
    try {
      return ((X509Certificate) tls.getPeerCertificates()[0]).getNotBefore().toInstant();
    } catch (SSLPeerUnverifiedException e) {
      throw new IllegalStateException("a client was identified without a certificate", e);
    }
  }

  void warnIfExpiring() {
    if (shared.time().now().isAfter(warningsBegin)) {
      shared.expiries().warn(identity.principal(), expiry);
    }
  }

  KmipSession session() {
    return session;
  }

  /** Whether its certificate would still be accepted. A connection may last for months. */
  boolean isTrusted() {
    TlsIdentity current = shared.tls().identity();
    try {
      if (!current.equals(confirmedWith)) {
        cas.confirm(identity);
        confirmedWith = current;
      }
      return shared.time().now().isBefore(expiry);
    } catch (AuthenticationException caRemoved) {
      return false;
    }
  }
}
