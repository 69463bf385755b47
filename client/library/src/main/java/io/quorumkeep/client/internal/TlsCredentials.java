// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslContextOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslSessionContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import io.quorumkeep.tls.TlsRenewal;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;

/**
 * The client's certificate and the CAs it trusts: mutual TLS 1.3, nothing older. Files that change
 * are used for the connections made from then on.
 */
final class TlsCredentials implements AutoCloseable {
  private final AdvancedTlsX509KeyManager identity = new AdvancedTlsX509KeyManager();
  private final AdvancedTlsX509TrustManager trust;
  private final SslContext sslContext;
  private final TlsRenewal renewal;

  /** Throws {@link IllegalArgumentException} that says which file is wrong, and how. */
  TlsCredentials(TlsFiles files) {
    this.renewal = new TlsRenewal("client", files);
    try {
      this.trust = AdvancedTlsX509TrustManager.newBuilder().build();
      use(renewal.current());
      this.sslContext =
          GrpcSslContexts.forClient()
              .keyManager(identity)
              .trustManager(trust)
              .protocols("TLSv1.3")
              .option(OpenSslContextOption.GROUPS, KeyExchange.offered())
              .build();
    } catch (SSLException | CertificateException e) {
      throw new IllegalArgumentException("TLS cannot use " + files + ": " + e.getMessage(), e);
    }
    rememberNoSessions(sslContext.sessionContext());
    renewal.start(this::use);
  }

  /** One that is taken up again would show the certificate with which it began. */
  private static void rememberNoSessions(SSLSessionContext context) {
    if (context instanceof OpenSslSessionContext sessions) {
      sessions.setSessionCacheEnabled(false);
    } else {
      context.setSessionTimeout(1);
    }
  }

  SslContext sslContext() {
    return sslContext;
  }

  private void use(TlsIdentity renewed) {
    try {
      trust.updateTrustCredentials(renewed.authorities().toArray(new X509Certificate[0]));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "TLS cannot use the CA certificates: " + e.getMessage(), e);
    }
    identity.updateIdentityCredentials(
        renewed.chain().toArray(new X509Certificate[0]), renewed.privateKey());
  }

  @Override
  public void close() {
    renewal.close();
  }
}
