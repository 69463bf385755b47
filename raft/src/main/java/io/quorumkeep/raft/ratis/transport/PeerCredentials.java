// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.PeerTls;
import io.quorumkeep.tls.CertificatePath;
import io.quorumkeep.tls.HandshakeCounts;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.tls.TlsIdentity;
import io.quorumkeep.tls.TlsRenewal;
import io.quorumkeep.tls.TrustManagers;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.BiPredicate;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.util.AdvancedTlsX509KeyManager;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSslContextOption;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSslSessionContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;

/**
 * This node's identity on the peer plane, and whom it trusts, in both directions: TLS 1.3 with
 * certificates on both sides. Files that change are used for the connections made from then on.
 */
public final class PeerCredentials implements AutoCloseable {
  private static final String ONLY_PROTOCOL = "TLSv1.3";

  private final PeerId self;
  private final TlsRenewal renewal;
  private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
  private final PeerCertificateVerifier certificates;
  private final HandshakeCounts handshakes = new HandshakeCounts();
  private @Nullable SslContext client;

  /** Throws {@link IllegalArgumentException} that says which file cannot be used, and why. */
  public PeerCredentials(
      PeerTls tls,
      PeerId self,
      RaftMembership members,
      BiPredicate<String, CertificatePath> revocations) {
    this.self = self;
    this.renewal = new TlsRenewal("peer plane", tls.files());
    TlsIdentity first = renewal.current();
    this.certificates =
        new PeerCertificateVerifier(
            trusting(first.authorities()), tls.trustDomain(), members, revocations);
    show(first);
  }

  /**
   * From now on follows the files.
   *
   * @param reconnect replaces the connections that this node made with its certificate before; may
   *     block
   */
  public void start(Runnable reconnect) {
    renewal.start(identity -> {
      boolean reissued = !identity.chain().equals(current().chain());
      renew(identity);
      if (reissued) {
        reconnect.run();
      }
    });
  }

  /** For connections that others make. */
  SslContext server() {
    return build(SslContextBuilder.forServer(keys).clientAuth(ClientAuth.REQUIRE));
  }

  /**
   * For connections to others. It remembers no sessions: one that is taken up again would show the
   * certificate with which it began.
   */
  public synchronized SslContext client() {
    if (client == null) {
      client = build(SslContextBuilder.forClient().keyManager(keys));
      ((OpenSslSessionContext) client.sessionContext()).setSessionCacheEnabled(false);
    }
    return client;
  }

  private SslContext build(SslContextBuilder builder) {
    try {
      return GrpcSslContexts.configure(builder, SslProvider.OPENSSL)
          .trustManager(certificates)
          .protocols(ONLY_PROTOCOL)
          .option(OpenSslContextOption.GROUPS, KeyExchange.offered())
          .build();
    } catch (SSLException e) {
      throw new IllegalArgumentException("TLS cannot be set up for peers: " + e.getMessage(), e);
    }
  }

  public PeerCertificateVerifier certificates() {
    return certificates;
  }

  /** Of the connections that others made. */
  public HandshakeCounts handshakes() {
    return handshakes;
  }

  public TlsIdentity current() {
    return renewal.current();
  }

  private void renew(TlsIdentity identity) {
    X509ExtendedTrustManager authorities = trusting(identity.authorities());
    requireWelcome(identity, authorities);
    certificates.trust(authorities);
    show(identity);
  }

  /** Throws {@link IllegalArgumentException} if other members would refuse the certificate. */
  public void requireWelcome() {
    requireWelcome(current(), trusting(current().authorities()));
  }

  /** The own list of CAs is the best guess at those that the others trust. */
  private void requireWelcome(TlsIdentity identity, X509ExtendedTrustManager authorities) {
    try {
      authorities.checkClientTrusted(
          identity.chain().toArray(new X509Certificate[0]), identity.privateKey().getAlgorithm());
      PeerId named = certificates.identity(identity.certificate());
      if (!named.equals(self)) {
        throw new IllegalArgumentException(
            "the certificate belongs to " + named + ", but this node is " + self);
      }
    } catch (CertificateException e) {
      throw new IllegalArgumentException(
          "other members would refuse the certificate: " + e.getMessage(), e);
    }
  }

  private void show(TlsIdentity identity) {
    keys.updateIdentityCredentials(
        identity.chain().toArray(new X509Certificate[0]), identity.privateKey());
  }

  private static X509ExtendedTrustManager trusting(List<X509Certificate> authorities) {
    try {
      TrustManager[] trust = TrustManagers.of(authorities);
      for (TrustManager manager : trust) {
        if (manager instanceof X509ExtendedTrustManager extended) {
          return extended;
        }
      }
      throw new IllegalStateException("the platform has no extended X.509 trust manager");
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "the CA certificates cannot be used: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    renewal.close();
  }
}
