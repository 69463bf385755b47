// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslContextOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslSession;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.quorumkeep.tls.HandshakeCounts;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import io.quorumkeep.tls.TlsRenewal;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS of a plane for clients. Each renewal of its files makes a new context for the connections
 * from then on.
 *
 * <p>Managers of keys and trust that change inside of one context would not do. BoringSSL fixes the
 * list of CAs that a server asks for with the context, and a client of Go or Java whose new
 * certificate comes from none of the list sends no certificate at all. And no session that was made
 * under an old CA can be taken up again in a new context.
 */
public final class ReloadingSslContext extends SslContext implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ReloadingSslContext.class);

  /** What is spoken inside of TLS. */
  public enum Plane {
    /** HTTP/2, and every client has a certificate. */
    GRPC,
    /** HTTP/1.1, and a client may have a certificate. */
    HTTP,
    /** The same, also over TLS 1.2. */
    HTTP_WITH_TLS_12,
    /** TTLV, and every client has a certificate. */
    KMIP,
    /** The same, also over TLS 1.2. */
    KMIP_WITH_TLS_12;

    private boolean isKmip() {
      return this == KMIP || this == KMIP_WITH_TLS_12;
    }

    private String label() {
      if (this == GRPC) {
        return "client plane";
      }
      return isKmip() ? "KMIP plane" : "HTTP plane";
    }
  }

  /** Those of TLS 1.3, and those of TLS 1.2 with forward secrecy and authenticated encryption. */
  private static final List<String> CIPHER_SUITES =
      List.of(
          "TLS_AES_128_GCM_SHA256",
          "TLS_AES_256_GCM_SHA384",
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  private final Plane plane;
  private final SslProvider provider;
  private final TlsRenewal renewal;
  private final HandshakeCounts handshakes = new HandshakeCounts();
  private final HandshakeExecutor handshakeExecutor =
      new HandshakeExecutor(HandshakeExecutor.MAX_RESUME_WAIT);
  private volatile SslContext context;

  /** Throws {@link IllegalArgumentException} that says which file cannot be used, and why. */
  public ReloadingSslContext(TlsFiles files, Plane plane) {
    this.plane = plane;
    if (OpenSsl.isAvailable()) {
      this.provider = SslProvider.OPENSSL;
    } else {
      log.warn(
          "cannot load BoringSSL; using the JDK's TLS, which is slower and has no post-quantum"
              + " key exchange before Java 27");
      this.provider = SslProvider.JDK;
    }
    this.renewal = new TlsRenewal(plane.label(), files);
    this.context = build(renewal.current());
    renewal.start(identity -> context = build(identity));
  }

  /** What new connections get. */
  public TlsIdentity identity() {
    return renewal.current();
  }

  /** Counts a connection whose handshake is complete, and says what it negotiated. */
  public KeyExchange established(SSLSession session) {
    KeyExchange negotiated =
        session instanceof OpenSslSession boringSsl
            ? KeyExchange.named(boringSsl.getNamedGroup())
            : KeyExchange.UNKNOWN;
    handshakes.add(negotiated);
    return negotiated;
  }

  /** Of the connections that were {@link #established}. */
  public HandshakeCounts handshakes() {
    return handshakes;
  }

  /**
   * Makes a new connection's handshake take turns, and returns where its engine's tasks must run.
   */
  public Executor queueHandshake(Channel connection) {
    Executor turns = handshakeExecutor.of(connection);
    connection.pipeline().addFirst(new HandshakeReadGate(turns));
    return turns;
  }

  private SslContext build(TlsIdentity identity) {
    SslContextBuilder server =
        SslContextBuilder.forServer(
            identity.privateKey(), identity.chain().toArray(new X509Certificate[0]));
    SslContextBuilder ofPlane =
        plane == Plane.GRPC
            ? GrpcSslContexts.configure(server, provider).clientAuth(ClientAuth.REQUIRE)
            : server
                .sslProvider(provider)
                .clientAuth(plane.isKmip() ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL);
    if (plane == Plane.HTTP_WITH_TLS_12 || plane == Plane.KMIP_WITH_TLS_12) {
      ofPlane.protocols("TLSv1.3", "TLSv1.2").ciphers(CIPHER_SUITES);
    } else {
      ofPlane.protocols("TLSv1.3");
    }
    try {
      return ofPlane
          // Netty passes the key through a store in memory. PKCS #12 would run PBKDF2 for it.
          .keyStoreType("JKS")
          .option(OpenSslContextOption.GROUPS, KeyExchange.offered())
          .option(OpenSslContextOption.USE_TASKS, true)
          .trustManager(trust(identity))
          .build();
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException("TLS cannot use " + identity + ": " + e.getMessage(), e);
    }
  }

  private static CertificateRejectionLogger trust(TlsIdentity identity)
      throws IOException, GeneralSecurityException {
    X509Certificate[] cas = identity.authorities().toArray(new X509Certificate[0]);
    return new CertificateRejectionLogger(
        (X509ExtendedTrustManager)
            buildTrustManagerFactory(cas, null, KeyStore.getDefaultType()).getTrustManagers()[0]);
  }

  @Override
  public boolean isClient() {
    return false;
  }

  @Override
  public List<String> cipherSuites() {
    return context.cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // There is no other way to say that this is HTTP/2.
  public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return context.applicationProtocolNegotiator();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return context.newEngine(allocator);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
    return context.newEngine(allocator, peerHost, peerPort);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return context.sessionContext();
  }

  @Override
  public void close() {
    renewal.close();
    handshakeExecutor.close();
  }
}
